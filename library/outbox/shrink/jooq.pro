# What ProGuard keeps of the relocated jOOQ. Shrink.java adds the input and output.
# A new query needs no rule: everything that our classes use is found at each build.
-keep class !dev.bookpost.shaded.**,dev.bookpost.** { *; }

# jOOQ reaches these by reflection. PackagedContracts runs the stores' contracts on the result.
# An application's jooq-settings.xml is read into these, by their fields and annotations.
-keep class dev.bookpost.shaded.jooq.conf.** { *; }
# EnumSet and EnumMap call values(). ProGuard does not see that, as in jOOQ's parser.
-keepclassmembers enum dev.bookpost.shaded.jooq.** { *; }

# Jackson keeps every class and member.
-keep class dev.bookpost.shaded.jackson.** { *; }

# Only remove. Stack traces keep their names and line numbers. The names of local variables go.
-keepnames class ** { *; }
-keepattributes SourceFile,LineNumberTable,Signature,Exceptions
-keepattributes InnerClasses,EnclosingMethod,NestHost,NestMembers,Record,PermittedSubclasses
-keepattributes RuntimeVisibleAnnotations,AnnotationDefault

# Our generated tables carry this annotation, and nothing else refers to it.
-keep @interface dev.bookpost.shaded.jooq.PlainSQL
