apiVersion: v2
name: bourse
description: An exchange with a replicated matching engine. PostgreSQL and Redis are not included.
type: application
version: 0.13.0
appVersion: 0.13.0
kubeVersion: '>= 1.27.0-0'
