import { existsSync } from "node:fs";

/** @type {import("next").NextConfig} */
const config = {
  // The bytes of archives never pass Next; server/ takes them before it.
  poweredByHeader: false,
  reactStrictMode: true,
  // server/ compresses, after it has looked at the HTML.
  compress: false,
  // No page uses next/image, so its endpoint would only be something to attack.
  images: { unoptimized: true },
  // `npm run dev` would print each request, and the arguments of each action, including passwords and tokens.
  logging: { incomingRequests: false, serverFunctions: false },
  typescript: { ignoreBuildErrors: true },
  // These pages have moved, and links to them stand in tickets and chats. Next hands the query on.
  redirects: async () => [
    { source: "/compare", destination: "/comparisons", permanent: true },
    { source: "/restores/drills/:rest*", destination: "/drills/:rest*", permanent: true },
    { source: "/restores/parts/:rest*", destination: "/recoveries/:rest*", permanent: true },
    { source: "/recoveries", destination: "/restores", permanent: true },
    { source: "/schedules/new", destination: "/schedules?add=schedule", permanent: true },
    { source: "/schedules/retention", destination: "/schedules?edit=retention", permanent: true },
    { source: "/schedules/:id(\\w-\\w+)", destination: "/schedules?edit=schedule&id=:id", permanent: true },
  ],
  experimental: {
    optimizePackageImports: ["@mantine/core", "@mantine/hooks", "@tabler/icons-react"],
    // A page's code is read when the page is first asked for: a console that only takes snapshots stays small.
    preloadEntriesOnStart: false,
    // Writing this cache is a fifth of a build, and most checkouts are only built once.
    turbopackFileSystemCacheForBuild: !process.env.CI && existsSync("dist/main.mjs"),
  },
};

export default config;
