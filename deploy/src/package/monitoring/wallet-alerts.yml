# Alerts for an installation with a wallet. docs/WALLET.md says what to do.
groups:
  - name: bourse-wallet
    rules:
      - alert: BourseWalletProblem
        expr: bourse_wallet_problems > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'Deposits or withdrawals on {{ $labels.network }} wait'
          description: 'The log of the wallet has the reason.'
      - alert: BourseWalletDifference
        # Longer than two statements: one may be counted while an operator approves a deposit.
        expr: bourse_wallet_difference != 0
        for: 11m
        labels: {severity: page}
        annotations:
          summary: 'The {{ $labels.asset }} on {{ $labels.network }} differ from the books by {{ $value }}'
          description: 'GET /api/v1/admin/wallet-statements has the figures.'
