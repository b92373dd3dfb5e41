read -r task
echo '{"run": "sacct"}'
read -r reply
case "$reply" in
  *timed_out*) echo '{"answer": {"component": "db.mysql", "confidence": 0.7, "actions": ["repair:db.mysql"]}}' ;;
  *) echo '{"answer": {"component": "unknown", "confidence": 0.2}}' ;;
esac
