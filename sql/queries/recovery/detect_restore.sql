-- Handles a restore or promotion, once for all engines. See tekil.detect_restore.
select signal, payments from tekil.detect_restore($1, $2)
