# Tested with the driver raw_exec, but not with docker. The job needs:
#
# - Nomad with variables and its own service checks. It was tested with 1.11.
# - The driver docker, and the image of deploy/container in your registry.
# - A folder that belongs to the UID 1000, in the block `client` of a Nomad client's configuration:
#     host_volume "snapkeep" { path = "/var/lib/snapkeep" }
# - These variables. Without them, the task stays pending:
#     nomad var put nomad/jobs/snapkeep consul_address=http://10.0.3.11:8500 consul_token=@token base_url=https://snapkeep.example.com
#
# You need Snapkeep most while Consul is down. So use no names that end in .consul, also for the registry and in your proxy,
# and no secrets from a Vault that stores its data in Consul.
job "snapkeep" {
  type = "service"

  group "snapkeep" {
    # With SQLite, only one instance can run. With PostgreSQL, use 2 and the lines marked with PostgreSQL: one instance is active, and the
    # other one takes over if it fails.
    count = 1

    # PostgreSQL
    #constraint {
    #  operator = "distinct_hosts"
    #  value    = "true"
    #}

    network {
      port "http" {
        to = 8680
      }
    }

    volume "data" {
      type   = "host"
      source = "snapkeep"
    }

    # PostgreSQL: a volume that several hosts can write, instead of the one above
    #volume "data" {
    #  type            = "csi"
    #  source          = "snapkeep"
    #  access_mode     = "multi-node-multi-writer"
    #  attachment_mode = "file-system"
    #}

    service {
      name = "snapkeep"
      port = "http"
      # With the default, Nomad only places the job on clients that reach Consul. To find it: nomad service info snapkeep
      provider = "nomad"

      # Fails without a usable database, but not if the disk is full: you then need the pages to free up space.
      check {
        type     = "http"
        path     = "/readyz?pages"
        interval = "30s"
        timeout  = "15s"
      }
    }

    # Restores the latest backup from a destination if there is no database. Only for SQLite. If Nomad loses contact with a
    # client, it starts a replacement: make sure that the old instance is off.
    #task "restore" {
    #  driver = "docker"
    #  lifecycle {
    #    hook = "prestart"
    #  }
    #  config {
    #    image   = "registry.example.com/snapkeep:2.2.0"
    #    command = "sh"
    #    args    = ["-c", "test -e \"$SNAPKEEP_DATA/snapkeep.db\" || snapkeep backup --restore s3://acme-consul/snapkeep/"]
    #  }
    #  volume_mount {
    #    volume      = "data"
    #    destination = "/data"
    #  }
    #  # Add AWS_ENDPOINT_URL unless it is AWS, and SNAPKEEP_SECRET if the task below has it.
    #  template {
    #    destination = "secrets/restore.env"
    #    env         = true
    #    data        = <<-EOT
    #      {{ with nomadVar "nomad/jobs/snapkeep" }}
    #      AWS_ACCESS_KEY_ID={{ .aws_access_key_id }}
    #      AWS_SECRET_ACCESS_KEY={{ .aws_secret_access_key }}
    #      {{ end }}
    #    EOT
    #  }
    #  # For an encrypted destination. Add --recovery-key /secrets/kit.txt to the command.
    #  #template {
    #  #  destination = "secrets/kit.txt"
    #  #  data        = "{{ with nomadVar \"nomad/jobs/snapkeep/snapkeep/restore\" }}{{ .recovery_key }}{{ end }}"
    #  #}
    #  resources {
    #    memory = 512
    #  }
    #}

    task "snapkeep" {
      driver       = "docker"
      kill_timeout = "90s"

      config {
        image           = "registry.example.com/snapkeep:2.2.0"
        ports           = ["http"]
        readonly_rootfs = true
        cap_drop        = ["all"]

        mount {
          type   = "tmpfs"
          target = "/tmp"
        }
      }

      volume_mount {
        volume      = "data"
        destination = "/data"
      }

      # PostgreSQL: add these lines before the last one.
      #   SNAPKEEP_DATABASE_URL={{ .database_url }}
      #   SNAPKEEP_SECRET={{ .secret }}
      #   SNAPKEEP_INSTANCE_URL=http://{{ env "NOMAD_ADDR_http" }}
      template {
        destination = "secrets/consul.env"
        env         = true
        data        = <<-EOT
          {{ with nomadVar "nomad/jobs/snapkeep" }}
          CONSUL_HTTP_ADDR={{ .consul_address }}
          CONSUL_HTTP_TOKEN={{ .consul_token }}
          SNAPKEEP_BASE_URL={{ .base_url }}
          {{ end }}
        EOT
      }

      # A restore drill runs a Consul server in this task: see docs/production.md.
      resources {
        cpu    = 500
        memory = 2048
      }
    }
  }
}
