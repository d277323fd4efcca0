<?xml version="1.0"?>
<catalog>
  <item/>
</catalog>
