{{- $all := dict "app.kubernetes.io/name" "bourse" "app.kubernetes.io/instance" .Release.Name }}
{{- $member := merge (dict "app.kubernetes.io/component" "member") $all }}
{{- $gateway := merge (dict "app.kubernetes.io/component" "gateway") $all }}
{{- $hasProxies := or .Values.trustedProxies (dig "trusted-proxies" "" (.Values.options | default dict)) }}
{{- $expectsIngress := eq .Values.service.type "ClusterIP" }}
{{- if and $expectsIngress (not $hasProxies) (not .Values.unsafeSharedClientAddress) }}
{{- fail "all users would share the address of the ingress and its limits: name its networks, as in --set 'trustedProxies={10.244.0.0/16}', or for a trial set unsafeSharedClientAddress=true" }}
{{- end }}
# The service for clients. Terminate TLS at a trusted proxy in front of it, or give the gateways http-tls.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson $all }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  {{- if not (or $expectsIngress $hasProxies) }}
  # Otherwise a node would replace the address of a client with its own.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {{ toJson $gateway }}
  ports:
    - {name: http, port: 80, targetPort: 8080}
    {{- range $name, $port := dict "binary" .Values.binaryPort "fix" .Values.fixPort }}
    {{- if $port }}
    - {name: {{ $name }}, port: {{ $port }}}
    {{- end }}
    {{- end }}
---
# Members and backups reach all ports of members. Other pods reach only the ingress, the archive and the control port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-member
  labels: {{ toJson $all }}
spec:
  podSelector: {matchLabels: {{ toJson $member }}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {matchLabels: {{ toJson $member }}}
        - podSelector: {matchLabels: {{ include "bourse.labels" (list . "backup") }}}
    - from: [{podSelector: {matchLabels: {{ toJson $all }}}}]
      ports:
        {{- range $id := include "bourse.replicas" (list . "member") | int | until }}
        - {protocol: UDP, port: {{ add 9001 (mul 100 $id) }}}
        - {protocol: UDP, port: {{ add 9005 (mul 100 $id) }}}
        - {protocol: TCP, port: {{ add 9006 (mul 100 $id) }}}
        {{- end }}
---
# Members send responses to gateways and consumers, which may listen on ephemeral ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-answers
  labels: {{ toJson $all }}
spec:
  podSelector: {matchLabels: {{ toJson $all }}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {{ toJson $member }}}}]
      ports: [{protocol: UDP, port: 1024, endPort: 65535}]
    - from: [{namespaceSelector: {matchLabels: {{ toJson .Values.monitoringNamespace }}}}]
      ports: [{protocol: TCP, port: 9401, endPort: 9404}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{ toJson $all }}
spec:
  podSelector: {matchLabels: {{ toJson $gateway }}}
  policyTypes: [Ingress]
  ingress:
    - ports:
        {{- range list 8080 .Values.binaryPort .Values.fixPort | compact }}
        - {protocol: TCP, port: {{ . }}}
        {{- end }}
