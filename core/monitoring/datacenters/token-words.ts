export const replaceToken = { kind: "link", label: "Replace token…", href: "/clusters" } as const;

export const deniedText = ({ clusterName }: { clusterName: string }): string =>
  `Consul rejected the ACL token of cluster ${clusterName}`;
