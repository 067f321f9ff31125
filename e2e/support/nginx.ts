import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { makeTempFolder, registerChild, removeTempFolder } from "#testing/leftovers.ts";
import { pathOfProgram } from "#testing/programs/find-program.ts";
import { waitFor } from "#testing/wait-for.ts";

/** The minimal configuration that users write. All else is nginx's default. */
const shortest = "server { listen 127.0.0.1:443; location / { proxy_pass http://127.0.0.1:8680; } }";

/** deploy/nginx.conf without TLS, and with a name and password. */
export const sampleWithPassword = (name: string, password: string) => ({
  server: readFileSync("deploy/nginx.conf", "utf8")
    .replace("listen 443 ssl;", 'listen 127.0.0.1:443; auth_basic "staff"; auth_basic_user_file users;')
    .replaceAll(/^ *ssl_.*$/gm, ""),
  users: `${name}:{PLAIN}${password}\n`,
});

/** The settings that nginx needs to run in its own folder. */
const config = (server: string) => `
daemon off; master_process off; pid nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path body; proxy_temp_path proxy;
  fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
  ${server}
}
`;

/** Starts a real nginx at `front` as a proxy for `target`. */
export async function startNginx(
  front: string,
  target: string,
  { server, users } = { server: shortest, users: "" },
) {
  const program = await pathOfProgram("nginx");
  const folder = makeTempFolder("snapkeep-nginx-");
  const file = path.join(folder, "nginx.conf");
  const here = server
    .replace("127.0.0.1:443", new URL(front).host)
    .replaceAll("http://127.0.0.1:8680", target);
  writeFileSync(file, config(here));
  writeFileSync(path.join(folder, "users"), users);
  const child = spawn(program, ["-p", folder, "-c", file, "-e", "stderr"], { stdio: "inherit" });
  registerChild(child);
  const gone = new Promise((resolve) => child.once("exit", resolve));
  await waitFor("nginx to listen", async () => {
    if (child.exitCode !== null) throw new Error(`nginx ended with ${child.exitCode}.`);
    return fetch(`${front}/healthz`).catch(() => null);
  });
  return {
    async stop(): Promise<void> {
      child.kill("SIGTERM");
      await gone;
      removeTempFolder(folder);
    },
  };
}
