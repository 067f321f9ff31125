export const replaceTokenAction = { kind: "link", label: "Replace token…", href: "/clusters" } as const;

export const describeRejectedToken = ({ clusterName }: { clusterName: string }): string =>
  `Consul rejected the ACL token of cluster ${clusterName}`;
