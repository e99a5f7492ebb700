{{- if .Values.backup.store }}
{{- $context := list . "backup" }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-backup
  labels: {{ include "bourse.labels" $context }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  # Only one process may write to a store.
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 21600
      template:
        metadata:
          labels: {{ include "bourse.labels" $context }}
        spec:
          restartPolicy: Never
          {{- include "bourse.pod" $context | nindent 10 }}
          containers:
            - name: backup
              image: {{ .Values.image }}
              envFrom: [{secretRef: {name: {{ .Values.backup.secret | default (printf "%s-backup" .Release.Name) }}}}]
              command:
                - /bin/bash
                - -euc
                - |
                  umask 077
                  echo "$BACKUP_KEY" > /dev/shm/key
                  exec bourse cluster backup --to copy --key-file /dev/shm/key "$@"
                - backup
              args: [--store, {{ quote .Values.backup.store }}, --keep-days, {{ quote .Values.backup.keepDays }}]
              resources: {{ toJson .Values.resources.backup }}
              securityContext: {{ include "bourse.restricted" $context }}
              volumeMounts: {{- include "bourse.mounts" $context | nindent 16 }}
{{- end }}
