UPDATE "Approval" SET "operation" = 'losses.markIntended' WHERE "operation" = 'removals.confirm';
