{{- /* Members, gateways and consumers each get a headless service for stable names and a StatefulSet. Each pod selects its
       configuration by its name. */ -}}
{{- $containers := dict "member" (list "member") "gateway" (list "gateway") "consumer" (list "persistence" "market-data") }}
{{- $metrics := dict "member" 9401 "gateway" 9402 "persistence" 9403 "market-data" 9404 }}
{{- range $kind, $roles := $containers }}
{{- $name := printf "%s-%s" $.Release.Name $kind }}
{{- $context := list $ $kind }}
{{- $labels := include "bourse.labels" $context | fromJson }}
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
{{- if include "bourse.hostsInChart" $context }}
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
  replicas: {{ include "bourse.replicas" $context }}
  # A rolling update would delete a member while another is down, and all kinds at once. upgrade.sh replaces the pods.
  updateStrategy: {type: OnDelete}
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector: {matchLabels: {{ toJson $labels }}}
  template:
    metadata:
      labels: {{ toJson $labels }}
      annotations: {bourse/configuration: {{ ($.Files.Glob (printf "hosts/%s-*.%s/**" $name $name)).AsSecrets | sha256sum | quote }}}
    spec:
      {{- include "bourse.pod" $context | nindent 6 }}
      {{- if eq $kind "gateway" }}
      {{- /* Without the option here, the secret may set it to any value up to 120. */}}
      {{- $drainSeconds := dig "drain-seconds" 120 ($.Values.options | default dict) | int }}
      # A gateway needs no preStop, because it serves for drain-seconds after SIGTERM. It ends within twice that and 30 seconds.
      terminationGracePeriodSeconds: {{ add 30 (mul 2 $drainSeconds) }}
      {{- else }}
      terminationGracePeriodSeconds: 60
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          {{- if and (eq $kind "member") (not $.Values.allowMajorityOnOneNode) }}
          # An even spread over three nodes or more leaves a majority when one of them fails.
          minDomains: 3
          whenUnsatisfiable: DoNotSchedule
          {{- else }}
          whenUnsatisfiable: ScheduleAnyway
          {{- end }}
          labelSelector: {matchLabels: {{ toJson $labels }}}
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {{ toJson $labels }}}
      containers:
        {{- range $role := $roles }}
        {{- $port := get $metrics $role }}
        - name: {{ $role }}
          image: {{ $.Values.image }}
          args: [run, {{ $role }}]
          ports:
            - {name: {{ eq $role "market-data" | ternary "metrics-md" "metrics" }}, containerPort: {{ $port }}}
            {{- if eq $role "gateway" }}
            - {name: http, containerPort: 8080}
            {{- end }}
          # Allows ten minutes for a start.
          startupProbe: {httpGet: {path: /metrics, port: {{ $port }}}, periodSeconds: 5, failureThreshold: 120}
          livenessProbe: {httpGet: {path: /metrics, port: {{ $port }}}, timeoutSeconds: 5, failureThreshold: 6}
          {{- if eq $role "member" }}
          readinessProbe: {exec: {command: [/usr/lib/bourse/containers/healthy]}, timeoutSeconds: 5}
          {{- else if eq $role "gateway" }}
          readinessProbe: {httpGet: {path: /api/v1/ready, port: 8080}, timeoutSeconds: 5}
          {{- end }}
          resources: {{ get $.Values.resources $kind | toJson }}
          securityContext: {{ include "bourse.restricted" $context }}
          volumeMounts: {{- include "bourse.mounts" $context | nindent 12 }}
        {{- end }}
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
