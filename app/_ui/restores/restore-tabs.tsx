import { LinkTabs } from "../controls/link-tabs.tsx";

const tabs = [
  { name: "restores", href: "/restores", words: "Full restores" },
  { name: "drills", href: "/drills", words: "Drills" },
  { name: "recoveries", href: "/recoveries", words: "Partial restores" },
] as const;
type RestoreTab = (typeof tabs)[number]["name"];

/** Whole datacenters, proofs in a temporary Consul, and parts of a snapshot. */
export function RestoreTabs({ tab, still = false }: { tab: RestoreTab; still?: boolean }) {
  return <LinkTabs label="Restore pages" tabs={tabs} current={tab} still={still} />;
}
