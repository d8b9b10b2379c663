#!/usr/bin/env bash
# Takes a picture of every page and of some mails, as on a phone and on a desk: docs/pictures.sh [FOLDER]
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
folder=${1:-$root/target/pictures}
mkdir -p "$folder"
folder=$(cd "$folder" && pwd)
"$root/bookpost" verify -DexcludedGroups= -Dtest=Pictures,FormPictures,StudioPagesTest,MovingInTest,FormsBrowserTest,TeacherBrowserTest,TourBrowserTest,LibraryConsoleBrowserTest,ProviderServiceTest -Dsurefire.failIfNoSpecifiedTests=false -Dpictures="$folder"
echo "The pictures are in $folder"
