// The topics of the depot.
provider "kafka" {
  bootstrap_servers = ["localhost:9092"]
  sasl_password     = "PLACEHOLDER"
}

variable "env" {
  default = "prod"
}

variable "topics" {
  type = map(object({
    partitions = optional(number, 2)
    config     = optional(map(string), {})
  }))
  default = {
    labels = { config = { "cleanup.policy" = "compact" } }
    routes = { partitions = 5 }
  }
}

locals {
  day_ms = 24 * 60 * 60 * 1000 # {
}

resource "kafka_topic" "depot" {
  for_each           = var.topics
  name               = "${var.env}.${each.key}"
  partitions         = each.value.partitions
  replication_factor = var.env == "prod" ? 3 : 1
  config             = merge({ "retention.ms" = tostring(30 * local.day_ms) }, each.value.config)
}
