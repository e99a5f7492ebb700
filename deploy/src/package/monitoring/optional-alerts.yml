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
  - name: bourse-perpetuals
    rules:
      - alert: BourseIndexStale
        expr: max by (market) (bourse_perpetual_stale == 1 and bourse_perpetual_positions > 0)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The index of a perpetual is stale, so its liquidations are paused'
          description: 'The log of the index feeder names the sources that fail.'
      - alert: BourseIndexSourceDown
        expr: max by (market, source) (bourse_index_source_up) == 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: 'A source of an index has failed for ten minutes'
          description: 'The log of the index feeder has the reason.'
      - alert: BourseFundInDeficit
        expr: max by (market) (bourse_perpetual_deficit) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'An insurance fund has a deficit, and transfers out of futures wallets are blocked'
          description: 'Pay into the fund, and open the market again.'
      - alert: BourseLiquidationsWait
        expr: max(bourse_perpetual_unsafe) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'Accounts have waited five minutes for their liquidation'
          description: 'Look for a halted market or a stale index.'
