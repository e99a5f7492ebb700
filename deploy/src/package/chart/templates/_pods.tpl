{{- /* Each takes a list of the root and the kind: member, gateway, consumer or backup. */ -}}

{{- define "bourse.labels" -}}
{{ toJson (dict "app.kubernetes.io/name" "bourse" "app.kubernetes.io/instance" (first .).Release.Name "app.kubernetes.io/component" (last .)) }}
{{- end }}

{{- /* The number of hosts in the folder "hosts" of the chart; empty without it. */ -}}
{{- define "bourse.hostsInChart" -}}
{{ len ((first .).Files.Glob (printf "hosts/%s-%s-*/bourse.conf" (first .).Release.Name (last .))) | default "" }}
{{- end }}

{{- define "bourse.replicas" -}}
{{ include "bourse.hostsInChart" . | default (get (first .).Values.replicas (last .)) }}
{{- end }}

{{- define "bourse.restricted" -}}
{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}

{{- define "bourse.mounts" -}}
- {name: configuration, mountPath: /etc/bourse, readOnly: true}
- {name: temporary, mountPath: /tmp}
- {name: memory, mountPath: /dev/shm}
- {name: data, mountPath: /var/lib/bourse}
{{- end }}

{{- /* Everything of a pod but its containers. A backup has the files of the first consumer and its own address. */ -}}
{{- define "bourse.pod" -}}
{{- $ := first . }}
{{- $kind := last . }}
{{- $isBackup := eq $kind "backup" }}
{{- $source := ternary "consumer" $kind $isBackup }}
{{- $name := printf "%s-%s" $.Release.Name $source }}
{{- $options := dict "trusted-proxies" (join "," $.Values.trustedProxies) "unsafe-plain-text" $.Values.unsafeSharedClientAddress "binary-port" $.Values.binaryPort "fix-port" $.Values.fixPort -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson $.Values.imagePullSecrets }}
nodeSelector: {{ toJson $.Values.nodeSelector }}
tolerations: {{ toJson $.Values.tolerations }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
initContainers:
  # Copies the files of this host with mode 0600, as the roles require, and waits until its DNS name resolves.
  - name: configuration
    image: {{ $.Values.image }}
    env:
      - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
      - name: OPTIONS
        value: |
          [all]
          {{- range $option, $value := $options }}
          {{- if $value }}
          {{ $option }} = {{ $value }}
          {{- end }}
          {{- end }}
          [all]
          {{- range $option, $value := $.Values.options }}
          {{ $option }} = {{ kindIs "string" $value | ternary $value (toJson $value) }}
          {{- end }}
    command:
      - /bin/bash
      - -euc
      - |
        umask 077
        host={{ ternary (printf "%s-0" $name) "$HOSTNAME" $isBackup }}.{{ $name }}
        cd /hosts
        if [ -e hosts.tar.gz ]; then
          tar -xzf hosts.tar.gz -C /etc/bourse --strip-components=1 "$host"
        else
          for file in "$host"_*; do
            install -D -m 600 "$file" "/etc/bourse/$(tr _ / <<< "${file#*_}")"
          done
        fi
        echo "$OPTIONS" >> /etc/bourse/bourse.conf
        {{- if $isBackup }}
        printf '[operator]\nhost = %s\n' "$POD_IP" >> /etc/bourse/bourse.conf
        {{- else }}
        until getent hosts "$host"; do sleep 1; done
        {{- end }}
    securityContext: {{ include "bourse.restricted" . }}
    volumeMounts:
      - {name: hosts, mountPath: /hosts, readOnly: true}
      - {name: configuration, mountPath: /etc/bourse}
volumes:
  - name: hosts
    secret:
      secretName: {{ include "bourse.hostsInChart" (list $ $source) | empty | ternary (get $.Values.secrets $source | default (printf "%s-hosts" $name)) $name }}
  - {name: configuration, emptyDir: {medium: Memory}}
  - {name: temporary, emptyDir: {}}
  - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
  {{- if ne $kind "member" }}
  - {name: data, emptyDir: {}}
  {{- end }}
{{- end }}
