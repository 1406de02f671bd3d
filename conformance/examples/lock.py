#!/usr/bin/env python3
"""Implements Lock.tla for `rollcall explore --exec`."""
import json
import sys

for line in sys.stdin:
    request, answer = json.loads(line), {}
    if request["op"] == "reset":
        holder = "none"
    elif request["op"] == "perform":
        action, client = request["action"], request["params"]["c"]
        if action == "Acquire" and holder == "none":
            holder = client
        elif action == "Release" and holder == client:
            holder = "none"
        else:
            answer["refused"] = "not allowed"
    answer["state"] = {"holders": {"#set": [] if holder == "none" else [holder]}}
    print(json.dumps(answer), flush=True)
