# Part of the launcher: writes the library, the starter and the test kit as a Maven repository.

# Leaves out the modules that are copied into bookpost-outbox. They are not published.
without_own_modules() {
  awk '/<dependency>/ { block = ""; inside = 1 }
    inside { block = block $0 "\n" }
    !inside { print }
    /<\/dependency>/ {
      inside = 0
      if (block !~ /<groupId>dev\.bookpost</ || block ~ /<artifactId>bookpost-outbox/) printf "%s", block
    }' "$1"
}

# gradle_metadata PREFIX ARTIFACT VERSION
# A POM cannot say which Java it needs. With this file, which repeats the POM's dependencies, Gradle refuses an older one.
gradle_metadata() {
  awk -v artifact="$2" -v version="$3" '
    function value(text) { sub(/^[^>]*>/, "", text); sub(/<.*/, "", text); return "\"" text "\"" }
    function add(list, item) { return list (list == "" ? "" : ", ") item }
    function variant(name, usage, dependencies) {
      return "{\"name\": \"" name "\", \"attributes\": {\"org.gradle.category\": \"library\", " \
        "\"org.gradle.libraryelements\": \"jar\", \"org.gradle.usage\": \"" usage "\", \"org.gradle.jvm.version\": 21}, " \
        "\"dependencies\": [" dependencies "], \"files\": [{\"name\": " jar ", \"url\": " jar "}]}"
    }
    /<dependency>/ { excludes = ""; scope = "\"compile\""; optional = 0 }
    /<groupId>/ { group = value($0) }
    /<artifactId>/ { id = "\"group\": " group ", \"module\": " value($0) }
    /<version>/ { dependency = id ", \"version\": {\"requires\": " value($0) "}" }
    /<scope>/ { scope = value($0) }
    /<optional>true/ { optional = 1 }
    /<\/exclusion>/ { sub(/^"group": [^,]*/, "\"group\": " group, id); excludes = add(excludes, "{" id "}") }
    /<\/dependency>/ && !optional && scope ~ /compile|runtime/ {
      dependencies = add(dependencies, "{" dependency ", \"excludes\": [" excludes "]}")
    }
    END {
      jar = "\"" artifact "-" version ".jar\""
      print "{\"formatVersion\": \"1.1\", \"component\": {\"group\": \"dev.bookpost\", \"module\": \"" artifact "\", " \
        "\"version\": \"" version "\"}, \"variants\": [" variant("apiElements", "java-api", dependencies) ", " \
        variant("runtimeElements", "java-runtime", dependencies) "]}"
    }' "$1.pom" >"$1.module"
  # Gradle looks for that file only if the POM has this comment.
  awk '/<modelVersion>/ { print "  <!-- do_not_remove: published-with-gradle-metadata -->" } { print }' "$1.pom" >"$1.marked"
  mv "$1.marked" "$1.pom"
}

# document_outbox BUILD PREFIX
# Maven's sources and Javadoc cover only one module, but the jar has the types of several.
document_outbox() {
  local sources=$1/outbox-sources tool=(-J-XX:TieredStopAtLevel=1) file module
  "$JAVA_HOME/bin/jar" "${tool[@]}" --list --file "$2.jar" |
    sed -n '/\/shaded\//d; s|^\(dev/bookpost/[^$]*\)\.class$|\1.java|p' | while read -r file; do
    for module in "$1"/*/src/main/java "$1/library/outbox/src/main/java"; do
      if [ -f "$module/$file" ]; then
        mkdir -p "$sources/${file%/*}"
        cp "$module/$file" "$sources/$file"
      fi
    done
  done
  "$JAVA_HOME/bin/javadoc" "${tool[@]}" -quiet -Xdoclint:none -encoding UTF-8 -d "$1/outbox-javadoc" \
    -classpath "$2.jar:$1/library/outbox/target/dependency/*" -sourcepath "$sources" \
    dev.bookpost.{outbox,domain,domain.outbox,application.outbox,smtp.outbox} >&2
  "$JAVA_HOME/bin/jar" "${tool[@]}" --create --file "$2-sources.jar" -C "$sources" .
  "$JAVA_HOME/bin/jar" "${tool[@]}" --create --file "$2-javadoc.jar" -C "$1/outbox-javadoc" .
}

package_library() {
  local build=$work/package/library repository=$work/dist/repository module artifact version folder file
  require openssl
  compile "$build" -pl library/spring-boot-starter,library/testkit -Dmaven.javadoc.skip=false -Ppublish
  rm -rf "$repository"
  for module in "$build"/library/{outbox,spring-boot-starter,testkit}; do
    artifact=$(sed -n 's/^artifactId=//p' "$module/target/maven-archiver/pom.properties")
    version=$(sed -n 's/^version=//p' "$module/target/maven-archiver/pom.properties")
    folder=$repository/dev/bookpost/$artifact/$version
    mkdir -p "$folder"
    cp "$module/target/$artifact-$version"{,-sources,-javadoc}.jar "$folder"
    without_own_modules "$module/.flattened-pom.xml" >"$folder/$artifact-$version.pom"
    gradle_metadata "$folder/$artifact-$version" "$artifact" "$version"
    [ "$artifact" != bookpost-outbox ] || document_outbox "$build" "$folder/$artifact-$version"
    for file in "$folder"/*; do
      openssl sha1 <"$file" | sed 's/.* //' >"$file.sha1"
    done
  done
}
