/**
 * The anchors of released versions whose headings were renamed or moved, by page and by today's heading. Bookmarks and
 * runbooks still have them. Each leads to the section that has the topic now, or that links to its new page.
 */
export const formerAnchors: Readonly<Record<string, readonly string[]>> = {
  "docs/audit-log.md#audit-log": ["find-an-answer"],
  "docs/changes.md#what-changed-and-losses": ["what-changed-and-removed-records"],
  "docs/destinations.md#encryption": ["protect-copies-encryption-and-object-lock"],
  "docs/destinations.md#wrong-location": ["on-hold"],
  "docs/disaster-recovery.md#disaster-recovery": [
    "a-rehearsal",
    "a-second-host",
    "snapkeep-from-a-destination",
    "snapkeep-from-a-backup",
    "snapkeep-from-archives",
    "which-backup-is-restored",
  ],
  "docs/disaster-recovery.md#a-new-cluster-with-snapkeep": ["with-snapkeep"],
  "docs/disaster-recovery.md#new-servers": ["3-start-new-servers"],
  "docs/disaster-recovery.md#without-the-console": ["what-you-need", "1-set-your-values"],
  "docs/disaster-recovery.md#1-bootstrap-acls": ["4-bootstrap-acls"],
  "docs/disaster-recovery.md#2-restore": ["2-find-the-latest-good-archive", "5-restore"],
  "docs/disaster-recovery.md#3-join-the-clients": ["7-restart-one-after-the-other", "8-snapkeep-again"],
  "docs/disaster-recovery.md#tokens": ["6-tokens"],
  "docs/install.md#install": [
    "install-upgrade-back-up",
    "upgrade",
    "back-up",
    "rehearse-a-restore",
    "without-snapkeep",
  ],
  "docs/own-backups.md#back-up-and-restore-snapkeep": ["backups-of-snapkeep"],
  "docs/restores.md#full-restores": [
    "restores-partial-restores-and-drills",
    "approval",
    "drills",
    "partial-restore",
    "restore-a-loss",
    "restore-what-differs",
    "after-a-partial-restore",
    "acl-records",
    "warnings-of-a-plan",
    "warnings-of-a-plan-vault",
    "warnings-of-a-plan-sessions",
    "warnings-of-a-plan-same_cluster",
    "warnings-of-a-plan-datacenter_name",
    "warnings-of-a-plan-auth_methods",
    "warnings-of-a-plan-token",
    "warnings-of-a-plan-deleted_tokens",
    "warnings-of-a-plan-changed_acls",
    "warnings-of-a-plan-deleted_items",
    "warnings-of-a-plan-lifted_denies",
    "warnings-of-a-plan-dropped_fields",
    "warnings-of-a-plan-links",
  ],
  "docs/schedules.md#schedules-and-retention": ["approval"],
  "docs/upgrade.md#from-010-to-100": [
    "what-to-do",
    "what-behaves-differently",
    "for-programs",
    "new-values",
    "subjects-of-notifications",
    "log-messages",
  ],
};

/** Released pages that redirect. If the new address has no anchor, the browser keeps the anchor of the old one. */
export const formerPages: Readonly<Record<string, string>> = {
  "/manual/asvs": "/manual/files/testing/asvs",
  "/manual/protect-copies": "/manual/destinations",
  "/manual/settings-file": "/manual/settings#settings-from-a-file",
};
