# Part of the launcher: packages the library, the starter and the test kit. Maven does most of it, with library/publish.

# build_repository DESTINATION MAVEN_OPTION...
build_repository() {
  local build=$work/package/library
  compile "$build" verify -pl library/spring-boot-starter,library/testkit -Ppublish "${@:2}"
  rm -rf "$1"
  mv "$build/target/repository" "$1"
}

package_library() {
  local repository=$work/dist/repository
  build_repository "$repository"
  # Applications commit this folder. Many ignore *.jar, and converted line endings would not match the checksums.
  echo '!*.jar' >"$repository/.gitignore"
  echo '* -text' >"$repository/.gitattributes"
}

# sign FILE SIGNATURE
sign() {
  gpg --quiet --local-user "$RELEASE_KEY" --armor --output "$2" --detach-sign "$1"
}

# check_variable VARIABLE PATTERN DESCRIPTION
# Adds to the caller's problems. Maven would expand ${...} whenever it read the published POM.
check_variable() {
  local value=${!1:-}
  if [ -z "$value" ]; then
    problems+=("  $1 is not set. Set it to $3.")
  elif [[ $value = *[[:cntrl:]]* || $value = *\$\{* ]]; then
    problems+=("  $1 must not contain control characters or \"\${\".")
  elif ! [[ $value =~ $2 ]]; then
    problems+=("  $1 must be $3.")
  fi
}

check_release_variables() {
  local problems=() text='[^[:space:]]' url='^https://[^[:space:]/@]{1,}(/[^[:space:]]*)?$'
  check_variable RELEASE_KEY "$text" 'the fingerprint of the GnuPG key that signs the files'
  if ! has gpg; then
    problems+=('  GnuPG is not installed. It signs the files.')
  elif [ ${#problems[@]} -eq 0 ]; then
    sign "$root/LICENSE" - >/dev/null ||
      problems+=('  GnuPG cannot sign with RELEASE_KEY. Check "gpg --list-secret-keys", the expiry date and the passphrase.')
  fi
  check_variable RELEASE_PROJECT_URL "$url" "the project's https URL, without a user name or password"
  check_variable RELEASE_SOURCE_URL "$url" "the Git repository's https URL, without a user name or password"
  check_variable RELEASE_DEVELOPER_NAME "$text" "the developer's name"
  check_variable RELEASE_DEVELOPER_EMAIL '^[^[:space:]@]+@[^[:space:]@]+$' "the developer's email address"
  ! grep -q -e '-SNAPSHOT</version>' "$root/pom.xml" || problems+=('  pom.xml has a snapshot version. Set a release version.')
  [ ${#problems[@]} -eq 0 ] || fail 'Cannot build the bundle (see docs/releasing.md):' "${problems[@]}"
}

package_bundle() {
  local contents=$work/package/bundle file version
  build_repository "$contents" "-Drelease.project=$RELEASE_PROJECT_URL" "-Drelease.source=$RELEASE_SOURCE_URL" \
    "-Drelease.developer=$RELEASE_DEVELOPER_NAME" "-Drelease.email=$RELEASE_DEVELOPER_EMAIL"
  say 'Signing'
  for file in "$contents"/dev/bookpost/*/*/*.{jar,pom,module,json}; do
    sign "$file" "$file.asc" || fail "Could not sign ${file##*/}, so no bundle was written."
  done
  version=$(basename "$contents"/dev/bookpost/bookpost-outbox/*)
  "$JAVA_HOME/bin/jar" --create --no-manifest --file "$work/dist/central-bundle-$version.zip" -C "$contents" dev
}
