{{- /* Members, gateways and consumers each get a headless service for stable names, a secret with the configuration of their hosts,
       and a StatefulSet. Each pod selects its configuration by its name. */ -}}
{{- $containers := dict "member" (list "member") "gateway" (list "gateway") "consumer" (list "persistence" "market-data") }}
{{- $metrics := dict "member" 9401 "gateway" 9402 "persistence" 9403 "market-data" 9404 }}
{{- range $kind, $roles := $containers }}
{{- $name := printf "%s-%s" $.Release.Name $kind }}
{{- $hosts := len ($.Files.Glob (printf "hosts/%s-*.%s/bourse.conf" $name $name)) }}
{{- if not $hosts }}
{{- fail (printf "the folder hosts of this chart has no %s-0.%s: write it with bourse cluster init, see docs/OPERATIONS.md" $name $name) }}
{{- end }}
{{- $labels := dict "app.kubernetes.io/name" "bourse" "app.kubernetes.io/instance" $.Release.Name "app.kubernetes.io/component" $kind }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  clusterIP: None
  # Members have to find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {{ toJson $labels }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
data:
{{- range $path, $content := $.Files.Glob (printf "hosts/%s-*.%s/**" $name $name) }}
  {{ $path | trimPrefix "hosts/" | replace "/" "_" }}: {{ $content | toString | b64enc }}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {{ toJson $labels }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  replicas: {{ $hosts }}
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector: {matchLabels: {{ toJson $labels }}}
  template:
    metadata:
      labels: {{ toJson $labels }}
      annotations: {bourse/configuration: {{ ($.Files.Glob (printf "hosts/%s-*.%s/**" $name $name)).AsSecrets | sha256sum | quote }}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: {{ eq $kind "member" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          labelSelector: {matchLabels: {{ toJson $labels }}}
      initContainers:
        # Copies the files of this host with mode 0600, as the roles require, and waits until its DNS name resolves.
        - name: configuration
          image: {{ $.Values.image }}
          command:
            - /bin/bash
            - -euc
            - |
              cd /hosts
              for file in "$HOSTNAME".*; do
                install -D -m 600 "$file" "/etc/bourse/$(tr _ / <<< "${file#*_}")"
              done
              until getent hosts "${file%%_*}"; do sleep 1; done
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: hosts, mountPath: /hosts, readOnly: true}
            - {name: configuration, mountPath: /etc/bourse}
      containers:
        {{- range $role := $roles }}
        {{- $port := get $metrics $role }}
        - name: {{ $role }}
          image: {{ $.Values.image }}
          args: [run, {{ $role }}]
          ports:
            - {name: metrics, containerPort: {{ $port }}}
            {{- if eq $role "gateway" }}
            - {name: http, containerPort: 8080}
            {{- end }}
          # Allows ten minutes for a start.
          startupProbe: {httpGet: {path: /metrics, port: {{ $port }}}, periodSeconds: 5, failureThreshold: 120}
          livenessProbe: {httpGet: {path: /metrics, port: {{ $port }}}, timeoutSeconds: 5, failureThreshold: 6}
          {{- if eq $role "member" }}
          readinessProbe: {exec: {command: [/usr/lib/bourse/containers/healthy]}, timeoutSeconds: 5}
          {{- else if eq $role "gateway" }}
          readinessProbe: {httpGet: {path: /api/v1/health, port: 8080}, timeoutSeconds: 5}
          {{- end }}
          resources: {{ get $.Values.resources $kind | toJson }}
          securityContext: *restricted
          volumeMounts:
            - {name: configuration, mountPath: /etc/bourse, readOnly: true}
            - {name: temporary, mountPath: /tmp}
            - {name: memory, mountPath: /dev/shm}
            {{- if eq $role "member" }}
            - {name: data, mountPath: /var/lib/bourse}
            {{- end }}
        {{- end }}
      volumes:
        - {name: hosts, secret: {secretName: {{ $name }}}}
        - {name: configuration, emptyDir: {medium: Memory}}
        - {name: temporary, emptyDir: {}}
        - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
  {{- if eq $kind "member" }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ $.Values.storage.size }}}}
        {{- with $.Values.storage.storageClassName }}
        storageClassName: {{ . }}
        {{- end }}
  {{- end }}
{{- end }}
