#!/bin/sh
# Usage: wait-for-node.sh <cluster> <node>
set -eu
: "${BACKSTAGE_URL:?}" "${BACKSTAGE_TOKEN:?}"
deadline=$(($(date +%s) + ${TIMEOUT_SECONDS:-900}))
question=$(jq -n --arg cluster "$1" --arg node "$2" \
  '{cluster: $cluster, type: "drain-node", node: $node}')
safe='.partial == false and .unhealthy == 0 and
  (.outcome | IN("unaffected", "continues", "interrupted", "reduced"))'

while true; do
  answer=$(echo "Authorization: Bearer $BACKSTAGE_TOKEN" |
    curl -sS --max-time 30 -H @- -H 'Content-Type: application/json' \
      -d "$question" "$BACKSTAGE_URL/api/stateful-apps/forecast") || answer=
  if [ "$(printf %s "$answer" | jq "$safe")" = true ]; then exit 0; fi
  if [ "$(date +%s)" -ge "$deadline" ]; then
    printf 'Do not drain %s. The last answer: %s\n' "$2" "$answer" >&2
    exit 1
  fi
  sleep 10
done
