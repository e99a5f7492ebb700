#!/usr/bin/env bash
# Checks what Checkstyle does not see: shell files with shellcheck, JavaScript with ESLint, and the JSDoc types of JavaScript
# source with tsc. Files in scripts/lint/exempt.txt are left out.
#
#   scripts/lint.sh [FOLDER]    check this source tree, or another one with its own exempt list
#   scripts/lint.sh --install   install ESLint and TypeScript into scripts/lint/node_modules
#
# A missing tool is reported as SKIPPED; with CI=true it is a failure. Exit codes: 0 clean, 1 findings, 2 invalid arguments.
set -euo pipefail

TOOLS="$(cd "$(dirname "${BASH_SOURCE[0]}")/lint" && pwd -P)"
# A copy of the lock file from which the tools were installed.
INSTALLED="$TOOLS/node_modules/.installed-lock.json"
EXEMPT=scripts/lint/exempt.txt
SHELL_SHEBANG='^#!.*[/[:space:]](ba|da|k)?sh([[:space:]]|$)'
NODE_SHEBANG='^#!.*[/[:space:]]node([[:space:]]|$)'

shell_files=()
script_files=()
page_sources=()
node_sources=()
result=0

refuse() {
  echo "lint: $*" >&2
  result=1
}

skip() { # tools, how to get them
  if [ "${CI:-}" = true ]; then
    refuse "CI=true requires $1: $2"
  else
    echo "SKIPPED $1, so the files were NOT checked: $2"
  fi
}

has_npm_tools() {
  command -v node > /dev/null && cmp -s "$TOOLS/package-lock.json" "$INSTALLED"
}

install_npm_tools() {
  has_npm_tools && return
  if ! command -v npm > /dev/null; then
    refuse "npm is missing: install Node.js 26 or later"
    return
  fi
  (cd "$TOOLS" && npm ci --include=dev --no-audit --no-fund)
  cp "$TOOLS/package-lock.json" "$INSTALLED"
}

list_files() { # prints the files of the current folder, each followed by a zero byte
  if [ -e .git ] && git rev-parse --git-dir > /dev/null 2>&1; then
    git ls-files -z --cached --others --exclude-standard
  else
    # The folders of .gitignore.
    find . \( -name .git -o -name target -o -name node_modules -o -name .idea -o -name .vscode -o -path ./bourse-data \) -prune \
      -o -type f -print0
  fi
}

is_exempt() {
  [ -f "$EXEMPT" ] && grep -qxF -e "$1" "$EXEMPT"
}

add_script() { # a JavaScript file
  script_files+=("./$1")
  case "/$1" in
    */src/test/* | *.test.js | *.test.mjs | *.test.cjs) ;;
    */src/main/resources/web/*) page_sources+=("./$1") ;;
    *.js | *.mjs | *.cjs) node_sources+=("./$1") ;;
    *) refuse "$1: tsc cannot check JavaScript without an extension; name it $1.js" ;;
  esac
}

collect_files() {
  local file first_line
  while IFS= read -r -d '' file; do
    file="${file#./}"
    # Git also lists deleted files and symbolic links.
    if [ ! -f "$file" ] || [ -L "$file" ]; then
      continue
    fi
    first_line=""
    LC_ALL=C IFS= read -r -n 200 first_line < "$file" || true
    if [[ "$file" =~ \.[mc]?js$ || "$first_line" =~ $NODE_SHEBANG ]]; then
      is_exempt "$file" || add_script "$file"
    elif [[ "$file" =~ \.(ba)?sh$ || "$first_line" =~ $SHELL_SHEBANG ]]; then
      is_exempt "$file" || shell_files+=("./$file")
    fi
  done < <(list_files)
}

without_exempt_errors() { # filters the output of tsc, in which the further lines of an error are indented
  local line is_shown=1
  while IFS= read -r line; do
    if [[ "$line" =~ ^(.+)\([0-9]+,[0-9]+\):\ error\ TS ]] && is_exempt "${BASH_REMATCH[1]}"; then
      is_shown=""
    elif [[ "$line" != ' '* ]]; then
      is_shown=1
    fi
    [ -z "$is_shown" ] || echo "$line"
  done
}

check_types() { # options for the environment, and files
  local output errors
  output="$(node "$TOOLS/node_modules/typescript/bin/tsc" --allowJs --checkJs --noEmit --strict --skipLibCheck --pretty false \
    --target es2023 --module preserve --moduleDetection force "$@" 2>&1)" && return
  # tsc also checks the exempt files that these import. A failure without output, such as a kill, still counts.
  errors="$(without_exempt_errors <<< "${output:-tsc failed without a message}")"
  if [ -n "$errors" ]; then
    echo "$errors"
    refuse "tsc has found errors"
  fi
}

check_shell() {
  if ! command -v shellcheck > /dev/null; then
    skip shellcheck "install it with apt-get install shellcheck, or brew install shellcheck"
  elif [ "${#shell_files[@]}" -gt 0 ]; then
    shellcheck --norc --external-sources --source-path=SCRIPTDIR "${shell_files[@]}" || refuse "shellcheck has found errors"
    echo "shellcheck: ${#shell_files[@]} files"
  fi
}

check_scripts() {
  if ! has_npm_tools; then
    skip "ESLint and tsc" "install Node.js 26 or later, and run scripts/lint.sh --install"
  elif [ "${#script_files[@]}" -gt 0 ]; then
    node "$TOOLS/node_modules/eslint/bin/eslint.js" --config "$TOOLS/eslint.config.js" --max-warnings 0 "${script_files[@]}" \
      || refuse "ESLint has found errors"
    # Browsers and Node.js declare the same names with different types. The pages get a type root without packages.
    [ "${#page_sources[@]}" -eq 0 ] || check_types --lib es2023,dom,dom.iterable --typeRoots "$TOOLS/none" "${page_sources[@]}"
    [ "${#node_sources[@]}" -eq 0 ] \
      || check_types --lib es2023 --typeRoots "$TOOLS/node_modules/@types" --types node "${node_sources[@]}"
    echo "ESLint: ${#script_files[@]} files; tsc: $((${#page_sources[@]} + ${#node_sources[@]})) files"
  fi
}

root="${1:-$TOOLS/../..}"
if [ "$*" = --install ]; then
  install_npm_tools
elif [ $# -le 1 ] && [ -d "$root" ]; then
  cd -P -- "$root"
  collect_files
  check_shell
  check_scripts
else
  echo "usage: scripts/lint.sh [FOLDER | --install]" >&2
  result=2
fi
exit "$result"
