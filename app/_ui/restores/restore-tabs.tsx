import { LinkTabs } from "../controls/link-tabs.tsx";

const tabs = [
  { name: "restores", href: "/restores", words: "Restores" },
  { name: "drills", href: "/drills", words: "Drills" },
] as const;
type RestoreTab = (typeof tabs)[number]["name"];

/** Restores into a datacenter, and drills in a temporary Consul. */
export function RestoreTabs({ tab }: { tab: RestoreTab }) {
  return <LinkTabs label="Restore pages" tabs={tabs} current={tab} />;
}
