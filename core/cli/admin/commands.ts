import type { CommandLoaders } from "../run.ts";

export const adminCommands: CommandLoaders = {
  token: () => import("./token.ts"),
  user: () => import("./user.ts"),
  audit: () => import("./audit.ts"),
  destination: () => import("./destination.ts"),
  release: () => import("./release.ts"),
  changes: () => import("./changes.ts"),
  evidence: () => import("./evidence.ts"),
  import: () => import("./import.ts"),
  doctor: () => import("./doctor.ts"),
  backup: () => import("./backup.ts"),
  key: () => import("./key.ts"),
  service: () => import("../service/install.ts"),
  records: () => import("./records.ts"),
};
