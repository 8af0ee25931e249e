<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-orrery">
    <comment>Orrery run</comment>
    <sub-class-of type="text/plain"/>
    <icon name="orrery"/>
    <magic priority="60">
      <match type="string" offset="0" value="orrery 1\n"/>
      <match type="string" offset="0" value="orrery 2\n"/>
    </magic>
    <glob pattern="*.orrery"/>
  </mime-type>
</mime-info>
