# Alerts for an installation with a wallet, with email or with a second site. docs/reference/alerts.md says what to do.
groups:
  - name: bourse-wallet
    rules:
      - alert: BourseWalletProblem
        expr: bourse_wallet_problems > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'Deposits or withdrawals on {{ $labels.network }} have stopped'
          description: 'The command bourse wallet status shows the reason.'
      - alert: BourseWalletDifference
        # Longer than two statements: one may be counted while an operator approves a deposit.
        expr: bourse_wallet_difference != 0
        for: 11m
        labels: {severity: page}
        annotations:
          summary: 'The {{ $labels.asset }} on {{ $labels.network }} differ from the ledger by {{ $value }}'
          description: 'GET /api/v1/admin/wallet-statements has the figures.'
  - name: bourse-mail
    rules:
      - alert: BourseMailUnsent
        expr: max(bourse_gateway_unsent_mail_seconds > 600)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The mail server has not accepted an email that is more than ten minutes old'
          description: 'The logs of the gateways have the reason. Emails wait for 30 days.'
  - name: bourse-second-site
    rules:
      - alert: BourseStandbyBehind
        expr: bourse_standby_behind_seconds > 10
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The second site is more than ten seconds behind the first'
          description: 'Check the link between them and the log of the standby. Runbook: Second site.'
      - alert: BourseFirstSiteRuns
        expr: bourse_standby_stops_total > 0
        for: 0s
        labels: {severity: page}
        annotations:
          summary: 'Members of the first site have run after the promotion of the second'
          description: 'The standby has stopped them. Disable all roles there, and restart the standby. Runbook: Second site.'
