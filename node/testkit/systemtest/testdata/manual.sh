# What the manual's commands need of Debian, for a machine that is only the directory $ROOT. The real packages, their
# units and nginx are tested by `make packages-test` and `make one-port`.

apt() {
  grep -qF "${2#./}" <(sed 's/_ARCH/_amd64/' "$REPOSITORY/deploy/packages/README.md")
  mkdir -p "$ROOT"/{usr/bin,usr/share/vungxa,etc/nginx/conf.d,var/lib/vungxa}
  ln -s "$PROGRAM" "$ROOT/usr/bin/vungxa"
  cp "$REPOSITORY/deploy/examples/nginx.conf" "$ROOT/usr/share/vungxa"
}

runuser() {
  [ "$1 $2 $3" = '-u vungxa --' ]
  "${@:4}"
}

editor() { [ -f "$1" ]; }

systemctl() {
  case $* in
  'reload nginx') [ -f "$ROOT/etc/nginx/conf.d/vungxa.conf" ] ;;
  'restart vungxa')
    kill "$(cat "$ROOT/service.pid")"
    until grep -qs Stopped "$ROOT/service.log"; do sleep 0.1; done
    rm "$ROOT/service.log"
    systemctl start vungxa
    ;;
  'start vungxa')
    (
      trap '' HUP
      CREDENTIALS_DIRECTORY=$ROOT/etc/credstore exec setsid "$PROGRAM" run --dir "$ROOT/var/lib/vungxa"
    ) </dev/null >"$ROOT/service.log" 2>&1 &
    echo $! >"$ROOT/service.pid"
    until grep -qs http:// "$ROOT/service.log"; do
      kill -0 $! || { cat "$ROOT/service.log" && false; }
      sleep 0.1
    done
    ;;
  *) false ;;
  esac
}

# The program is built already.
make() {
  mkdir bin
  ln -s "$PROGRAM" bin/vungxa
  command make -f "$REPOSITORY/Makefile" -o tools -o build -o quick-build SCRIPTS="$REPOSITORY/tools/scripts" "$@"
}
