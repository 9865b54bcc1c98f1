# Where the province's servers can be reached. Each announcement of a server is one record for each office, which
# package node/peers/addresses writes and reads.

collections:
  - id: server_addresses
    label: {vi: Địa chỉ máy chủ tỉnh, en: The province's addresses}
    place: settings
    kept_by: addresses
    from: province
    title: DiaChi
    columns: [Luc, DiaChi]
    sort: {field: Luc, desc: true}
    fields:
      - {id: 1, name: MayChu, label: {vi: Máy chủ, en: Server}, type: text, max: 64, policy: lww}
      - {id: 2, name: Luc, label: {vi: Thông báo lúc, en: Announced at}, type: datetime, sortable: true, policy: lww}
      - {id: 3, name: DiaChi, label: {vi: Địa chỉ, en: Addresses}, type: text, max: 1200, policy: lww}
      - {id: 4, name: DaNhan, label: {vi: Xã đã nhận, en: Learned}, type: bool, from: office, policy: lww}
      - {id: 5, name: DaNoi, label: {vi: Xã đã kết nối được, en: Reached}, type: bool, from: office, policy: lww}
      - {id: 6, name: DiaChiUDP, label: {vi: Địa chỉ UDP, en: UDP addresses}, type: text, max: 1200, policy: lww}
    sections:
      - label: {vi: Địa chỉ, en: Addresses}
        fields: [MayChu, Luc, DiaChi, DiaChiUDP, DaNhan, DaNoi]
