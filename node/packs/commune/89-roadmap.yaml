# Where a commune stands on the roadmap, and what goes out in waves. Package node/server/roadmap alone writes it.

collections:
  # One record in each commune. TrangSau are rows of the menu, and ConThieu is JSON: days by check.
  # SoLieu is JSON too: the values of those checks, as far as the province knows them.
  - id: roadmap_phases
    label: {vi: Bước trên lộ trình, en: Phase of the roadmap}
    place: settings
    kept_by: roadmap
    from: province
    title: BatDau
    columns: [Buoc, TuNgay]
    sort: {field: TuNgay}
    fields:
      - {id: 1, name: Buoc, label: {vi: Bước, en: Phase}, type: integer, policy: lww}
      - {id: 2, name: TuNgay, label: {vi: Từ ngày, en: Since}, type: date, sortable: true, policy: lww}
      - {id: 3, name: TrangSau, label: {vi: Trang của các bước sau, en: Pages of later phases}, type: text, max: 2000, policy: lww}
      - {id: 4, name: ConThieu, label: {vi: "Còn thiếu gì, từ khi nào", en: "What it lacks, since when"}, type: text, max: 4000, policy: lww}
      - {id: 5, name: TapHuan, label: {vi: Cán bộ đã tập huấn, en: Trained officers}, type: integer, policy: lww}
      - {id: 6, name: GiuTrang, label: {vi: Kết nối với tỉnh trước khi có lộ trình, en: Joined before the roadmap}, type: bool, policy: lww}
      - {id: 7, name: BatDau, label: {vi: Văn phòng mới hay đã làm việc, en: A new office or one at work}, type: text, max: 16, from: office, policy: lww}
      - {id: 8, name: SoLieu, label: {vi: Số liệu tỉnh ghi nhận, en: What the province measured}, type: text, max: 4000,
         policy: lww}
    sections:
      - label: {vi: Bước trên lộ trình, en: Phase of the roadmap}
        fields: [Buoc, TuNgay, TrangSau, ConThieu, SoLieu, TapHuan, GiuTrang, BatDau]

  # In the province's own scope: no office gets them. Viec has events of package node/server/roadmap/waves, a line of
  # JSON each.
  - id: rollout_events
    label: {vi: Diễn biến các đợt, en: Events of waves}
    place: settings
    kept_by: roadmap
    from: province
    title: Dot
    columns: [Dot, So]
    sort: {field: Dot}
    fields:
      - {id: 1, name: Dot, label: {vi: Lần triển khai, en: Rollout}, type: text, max: 32, required: true, sortable: true}
      - {id: 2, name: So, label: {vi: Số thứ tự, en: Number}, type: integer, required: true}
      - {id: 3, name: Viec, label: {vi: Sự việc, en: Event}, type: multiline, max: 8000, required: true}
      - {id: 4, name: QuyDinh, label: {vi: Quy định, en: Rule}, type: multiline, max: 4000}
      - {id: 5, name: NoiDung, label: {vi: Nội dung quy định, en: The rule's content}, type: multiline, max: 8000}
    sections:
      - label: {vi: Sự việc, en: Event}
        fields: [Dot, So, Viec, QuyDinh, NoiDung]

  # A rule or a phase that has come to this office with a wave, and what the office says of it.
  - id: rollout_news
    label: {vi: Điều mới theo đợt, en: News that came in a wave}
    place: settings
    kept_by: roadmap
    from: province
    title: Ten
    columns: [Loai, Ten]
    sort: {field: Loai}
    fields:
      - {id: 1, name: Dot, label: {vi: Lần triển khai, en: Rollout}, type: text, max: 32, required: true}
      - {id: 2, name: Loai, label: {vi: Loại, en: Kind}, type: text, max: 16, required: true, sortable: true}
      - {id: 3, name: Ten, label: {vi: Tên, en: Name}, type: text, max: 300}
      - {id: 4, name: DaRut, label: {vi: Đã thu hồi, en: Taken back}, type: bool, policy: lww}
      - {id: 5, name: NhanLuc, label: {vi: Xã có từ lúc, en: At the office since}, type: datetime, from: office, policy: lww}
      - {id: 6, name: TrucTrac, label: {vi: Trục trặc, en: Trouble}, type: text, max: 300, from: office, policy: lww}
    sections:
      - label: {vi: Điều mới, en: News}
        fields: [Dot, Loai, Ten, DaRut, NhanLuc, TrucTrac]
