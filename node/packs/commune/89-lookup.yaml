# What lets a citizen look her dossier up. Package node/server/citizens/lookup explains both collections.

collections:
  - id: lookup_address
    label: {vi: Địa chỉ tra cứu hồ sơ, en: Address for look-ups}
    place: settings
    kept_by: lookup
    from: province
    title: DiaChi
    columns: [DiaChi]
    sort: {field: DiaChi}
    fields:
      - {id: 1, name: DiaChi, label: {vi: Địa chỉ, en: Address}, type: text, max: 200, sortable: true, policy: lww}
      - {id: 2, name: DaNhan, label: {vi: Xã đã nhận, en: Learned}, type: text, max: 200, from: office, policy: lww}
      - {id: 3, name: DienThoaiThon, label: {vi: Nhận phiếu từ điện thoại của thôn, en: Takes forms from hamlets' phones},
         type: bool, policy: lww}
    sections:
      - label: {vi: Địa chỉ, en: Address}
        fields: [DiaChi, DaNhan, DienThoaiThon]

  # The key of a record is the code, of which only a hash is stored.
  - id: lookup_codes
    label: {vi: Mã tra cứu hồ sơ, en: Look-up codes}
    place: settings
    kept_by: lookup
    title: HoSo
    columns: [HoSo]
    sort: {field: HoSo}
    fields:
      - {id: 1, name: HoSo, label: {vi: Hồ sơ, en: Dossier}, type: text, max: 32, sortable: true, policy: lww}
    sections:
      - label: {vi: Mã tra cứu, en: Look-up code}
        fields: [HoSo]
