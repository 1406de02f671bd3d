# Before you apply this, put in your image and your cluster file. The image needs Java 25 or later, FoundationDB's client
# library (the package foundationdb-clients), and in /opt/orders/lib the files that "mvn package" puts into target/lib.
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-foundationdb
data:
  fdb.cluster: |
    description:id@10.0.0.1:4500,10.0.0.2:4500,10.0.0.3:4500
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  clusterIP: None # Gives each pod a name of its own, such as orders-0.orders.
  publishNotReadyAddresses: true # That name must also resolve while the member joins or drains, when it is not ready.
  selector:
    app: orders
  ports:
    - name: http
      port: 8080
---
apiVersion: apps/v1
kind: StatefulSet # Its pods keep their names when they restart, as nodes must.
metadata:
  name: orders
spec:
  serviceName: orders
  replicas: 3
  podManagementPolicy: Parallel # With votes above 1, a pod may need others to get ready. Updates stay sequential.
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      terminationGracePeriodSeconds: 35 # 20 s to leave, a lease of 10 s if something hangs, and 5 s to spare.
      initContainers:
        - name: cluster-file # FoundationDB's client changes this file, and a ConfigMap cannot be written.
          image: registry.example.com/orders:1
          # Must run as the user and group of the main container. If it runs again, it keeps the copy, which may be
          # newer. A new pod starts from the ConfigMap, so update that when the coordinators change.
          command: [sh, -c, test -s /foundationdb/fdb.cluster || cp /config/fdb.cluster /foundationdb/fdb.cluster]
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: foundationdb, mountPath: /foundationdb}
      containers:
        - name: orders
          image: registry.example.com/orders:1
          # No shell, so Java itself gets the SIGTERM. fdb-java loads a native library and uses sun.misc.Unsafe.
          command:
            [java, "-XX:+ExitOnOutOfMemoryError", --enable-native-access=ALL-UNNAMED, --sun-misc-unsafe-memory-access=allow, -cp, /opt/orders/lib/*, example.Service]
          env:
            - name: NODE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ADDRESS # If you add peer probes, advertise status.podIP instead, because peers cache names.
              value: $(NODE).orders:8080
            - name: FDB_CLUSTER_FILE
              value: /foundationdb/fdb.cluster
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /live, port: http}
          volumeMounts:
            - {name: foundationdb, mountPath: /foundationdb}
      volumes:
        - name: config
          configMap:
            name: orders-foundationdb
        - name: foundationdb
          emptyDir: {}
