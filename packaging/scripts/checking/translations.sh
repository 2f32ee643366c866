#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Brings the texts of the monitor's sources into resources/translations/*.ts, for a translator to fill in (Qt Linguist or any
# editor). With --check it changes nothing and names the texts that have no translation. A missing English plural fails; a missing
# German text fails only with --complete, which is the check for a release.
set -eu -o pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

tools=$(qmake6 -query QT_INSTALL_BINS 2>/dev/null || echo /usr/lib/qt6/bin)
folder=resources/translations

# update_texts DIR: the .ts files of DIR, from the sources. English has only the sentences with a plural.
update_texts() {
    local options=(-silent -recursive app/monitor app/drafts qml -I . -locations none -no-obsolete -source-language en)
    "$tools/lupdate" "${options[@]}" -target-language de -ts "$1/monitor_de.ts"
    "$tools/lupdate" "${options[@]}" -target-language en -pluralonly -ts "$1/monitor_en.ts"
}

if [ "${1:-}" != --check ] && [ "${1:-}" != --complete ]; then
    update_texts "$folder"
    exit
fi
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cp "$folder"/*.ts "$scratch"
update_texts "$scratch"
status=0
for language in de en; do
    missing=$(grep -c 'type="unfinished"' "$scratch/monitor_$language.ts" || true)
    if [ "$missing" -gt 0 ]; then
        echo "monitor_$language.ts: $missing texts have no translation. Run packaging/scripts/checking/translations.sh and fill them in:"
        awk '/<source>/ { source = $0 } /type="unfinished"/ { print source }' "$scratch/monitor_$language.ts"
        if [ "$language $1" = "de --check" ]; then
            echo "You may leave that to a translator: the monitor shows these texts in English."
        else
            status=1
        fi
    fi
done
exit "$status"
