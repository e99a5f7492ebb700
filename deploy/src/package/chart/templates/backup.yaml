{{- if not (or .Values.backup.store .Values.unsafeNoBackups) }}
{{- fail "nothing would take backups: name the bucket, as in --set backup.store=s3://backups/bourse, or for a trial set unsafeNoBackups=true" }}
{{- end }}
{{- if .Values.backup.store }}
{{- $backup := .Values.backup }}
{{- $context := list . "backup" }}
{{- $jobs := dict "backup" (dict "schedule" $backup.schedule "args" (list "cluster" "backup" "--to" "copy" "--keep-days" (toString $backup.keepDays))) }}
{{- with $backup.verify }}
{{- $_ := set $jobs "backup-verify" (dict "schedule" .schedule "args" (concat (list "check" "backups" "--work-dir" ".") (ternary (list "--restore") (list) .restore))) }}
{{- end }}
{{- range $name, $job := $jobs }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{ include "bourse.labels" $context }}
spec:
  schedule: {{ quote $job.schedule }}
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
              image: {{ $.Values.image }}
              envFrom: [{secretRef: {optional: {{ not $backup.secret }}, name: {{ $backup.secret | default (printf "%s-backup" $.Release.Name) }}}}]
              command:
                - /bin/bash
                - -euc
                - |
                  umask 077
                  if [ -z "${BACKUP_KEY:-}" ]; then
                    set -a && . /etc/bourse/backup.env && set +a
                    BACKUP_KEY=$(cat /etc/bourse/secrets/backup-key)
                  fi
                  echo "$BACKUP_KEY" > /dev/shm/key
                  exec bourse "$@" --key-file /dev/shm/key
                - backup
              args: {{ concat $job.args (list "--store" $backup.store) | toJson }}
              resources: {{ toJson $.Values.resources.backup }}
              securityContext: {{ include "bourse.restricted" $context }}
              volumeMounts: {{- include "bourse.mounts" $context | nindent 16 }}
{{- end }}
{{- end }}
