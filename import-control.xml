<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC "-//Checkstyle//DTD ImportControl Configuration 1.4//EN" "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!-- The engine is deterministic. It may import only its own packages, java.lang and primitive collections. -->
<import-control pkg="io.bourse.engine">
  <allow pkg="io.bourse.engine"/>
  <allow pkg="org.agrona.collections"/>
  <allow class="java.util.Arrays"/>
  <allow class="java.util.Objects"/>
</import-control>
