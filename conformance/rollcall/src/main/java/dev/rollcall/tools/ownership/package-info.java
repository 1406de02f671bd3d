/** Ownership tied to production: the machine of one name, taken through every transition of its specification. */
package dev.rollcall.tools.ownership;
