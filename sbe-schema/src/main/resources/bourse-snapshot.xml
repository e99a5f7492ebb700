<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!-- A member's snapshot: a begin message, the records in the engine's traversal order, and an end message. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.bourse.schema.snapshot"
                   id="502" version="2" semanticVersion="0.1" byteOrder="littleEndian"
                   description="Bourse snapshots">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="bytes">
      <type name="length" primitiveType="uint16" maxValue="1334"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
  </types>

  <sbe:message name="SnapshotBegin" id="1">
    <field name="formatVersion" id="1" type="int32" description="Version of the record format"/>
    <field name="eventStreamId" id="2" type="int32"/>
    <field name="eventTermLength" id="3" type="int32"/>
    <field name="eventMtuLength" id="4" type="int32"/>
    <field name="epoch" id="5" type="int64"/>
    <field name="eventPosition" id="6" type="int64" description="End of the newest event in the event stream"/>
    <field name="eventSequence" id="7" type="int64"/>
    <field name="chainHash" id="8" type="uint32" description="Chain hash of the newest event"/>
  </sbe:message>
  <sbe:message name="SnapshotRecords" id="2" description="A piece of the stream of records, which may be cut anywhere">
    <data name="data" id="1" type="bytes" description="Records: kind (1 byte, io.bourse.engine.RecordKind), number of fields (LEB128), fields (zigzag LEB128 of int64)"/>
  </sbe:message>
  <sbe:message name="SnapshotEnd" id="3">
    <field name="recordCount" id="1" type="int64"/>
    <field name="stateHash" id="2" type="int64" description="Expected hash of the loaded state"/>
    <field name="checksum" id="3" type="uint32" sinceVersion="2" description="CRC-32C of all bytes of the messages before it"/>
  </sbe:message>
  <sbe:message name="SnapshotCompactEvents" id="4" description="Follows SnapshotBegin if events are recorded in the compact format"/>
  <sbe:message name="SnapshotPlaceholder" id="5" description="Stands for the state until that is written in the background. No member starts from it">
    <field name="sampleHash" id="1" type="int64" description="Hash of all events so far, and of a sample of the live state"/>
  </sbe:message>
  <sbe:message name="SnapshotPackedEvents" id="6" description="Follows SnapshotBegin if events are recorded in the packed format"/>
</sbe:messageSchema>
