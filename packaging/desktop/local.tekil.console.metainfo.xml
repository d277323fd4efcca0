<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>local.tekil.console</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Tekil</name>
  <summary>Monitor payments, reconcile settlements and approve requests</summary>
  <summary xml:lang="tr">Ödemeleri izleyin, mutabakat yapın ve talepleri onaylayın</summary>
  <description>
    <p>
      Tekil is a payment engine on PostgreSQL. In its console, operators search payments, resolve unknown outcomes,
      reconcile settlement files and approve refunds. The console connects to a server, or runs its own engine on a local workspace.
    </p>
  </description>
  <launchable type="desktop-id">tekil.desktop</launchable>
  <provides>
    <binary>tekil</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.5.0" date="2027-01-04" type="development"/>
    <release version="0.4.0" date="2027-01-04"/>
    <release version="0.3.0" date="2026-12-30"/>
    <release version="0.2.0" date="2026-12-26"/>
  </releases>
</component>
