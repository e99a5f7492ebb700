<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!-- What members tell one another beside Raft. It only shortens elections, and never decides what is committed. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.bourse.schema.members"
                   id="504" version="0" semanticVersion="0.1" byteOrder="littleEndian"
                   description="Bourse members">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <enum name="Activity" encodingType="uint8">
      <validValue name="LEADING">0</validValue>
      <validValue name="FOLLOWING">1</validValue>
      <validValue name="ELECTING" description="It takes part in an election, and has not voted for another member">2</validValue>
      <validValue name="VOTED" description="It has voted for another member">3</validValue>
      <validValue name="ELECTED" description="It has won the election, and prepares to lead">4</validValue>
      <validValue name="AWAITING_LOG" description="It has subscribed to the log of the new leader">5</validValue>
      <validValue name="CATCHING_UP" description="It replays, copies or joins the log of the leader">6</validValue>
    </enum>
  </types>

  <sbe:message name="MemberStatus" id="1">
    <field name="leadershipTermId" id="1" type="int64"/>
    <field name="commitPosition" id="2" type="int64" description="End of the committed log that the sender has recorded"/>
    <field name="memberId" id="3" type="int32"/>
    <field name="applicationVersion" id="4" type="int32"/>
    <field name="successorId" id="5" type="int32" description="The member to which the sender hands over, or -1"/>
    <field name="activity" id="6" type="Activity"/>
    <field name="leaving" id="7" type="uint8" description="1 if the sender is about to stop"/>
  </sbe:message>
</sbe:messageSchema>
