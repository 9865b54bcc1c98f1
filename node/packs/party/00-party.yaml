# The Party committee's offices and server. Incoming documents, meetings, conclusions, units and settings are the
# commune pack's. Outgoing documents and figures are in ../organisation. There is no register of members,
# on purpose.
#
# The Party's rules for documents, Hướng dẫn 05-HD/VPTW, weren't read. Kinds and symbols follow documents that Party
# committees have published, and the lists are open, so that an office can add to them.
pack:
  id: party
  version: 11
  label: {vi: Đảng ủy, en: Party committee}
  utc_offset: "+07:00"
  record: {vi: bản ghi, en: record}
  layout: party

roles:
  - id: can-bo
    label: {vi: Cán bộ Đảng ủy, en: Officer}
    hint: {vi: "Vào sổ, soạn văn bản và làm việc được giao", en: Registers and drafts documents and does assigned work}
    rights: [read, write, figures]
  - id: thuong-truc
    label: {vi: Thường trực, en: Standing committee}
    hint: {vi: "Ký văn bản, giao việc và được báo việc chậm", en: "Signs, assigns work and is told of what is late"}
    rights: [read, write, figures]
    oversees: true
  - id: quan-tri
    label: {vi: Quản trị, en: Administrator}
    hint: {vi: "Quản lý cán bộ, danh mục, khóa và sao lưu", en: "Manages officers, lists, keys and backups"}
    rights: [manage]
  - id: tinh-quan-tri
    province: true
    label: {vi: Quản trị tỉnh, en: Administrator of the province}
    hint: {vi: Nhận dữ liệu của các xã và quản lý máy chủ, en: Takes in the communes' data and manages the node}
    rights: [read, write, figures, manage]
  - id: tinh-giam-sat
    province: true
    label: {vi: Giám sát, en: Supervisor}
    hint: {vi: "Xem các sổ và số liệu, không sửa gì", en: "Sees records and figures, and changes nothing"}
    rights: [read, figures]
  - id: tinh-xem
    province: true
    label: {vi: Xem số liệu, en: Viewer}
    hint: {vi: "Chỉ xem số liệu tổng hợp, không xem các sổ", en: "Sees figures alone, and nobody's data"}
    rights: [figures]

code_lists:
  # The shared settings refer to these two.
  LinhVuc: {label: {vi: Lĩnh vực phụ trách, en: Fields of work}, confidence: "?", open: true}
  LinhVucPhanAnh: {label: {vi: Lĩnh vực, en: Subjects}, confidence: "?", open: true}
  VietTatCoQuan:
    label: {vi: Chữ viết tắt trong ký hiệu văn bản, en: Abbreviation in the symbols of documents}
    source: Theo văn bản đã công bố của các đảng ủy xã; chưa đọc được Hướng dẫn 05-HD/VPTW
    confidence: S
    items:
      - {code: ĐU, label: {vi: Đảng ủy, en: Party committee}}
  LoaiVanBanDi:
    label: {vi: Loại văn bản đi, en: Kind of outgoing document}
    confidence: "?"
    open: true
    items:
      - {code: CV, label: {vi: Công văn, en: Official letter}}
      - {code: NQ, label: {vi: Nghị quyết, en: Resolution}}
      - {code: QĐ, label: {vi: Quyết định, en: Decision}}
      - {code: CT, label: {vi: Chỉ thị, en: Directive}}
      - {code: KL, label: {vi: Kết luận, en: Conclusion}}
      - {code: KH, label: {vi: Kế hoạch, en: Plan}}
      - {code: CTr, label: {vi: Chương trình, en: Programme}}
      - {code: TB, label: {vi: Thông báo, en: Notice}}
      - {code: BC, label: {vi: Báo cáo, en: Report}}
      - {code: TTr, label: {vi: Tờ trình, en: Submission}}
      - {code: QC, label: {vi: Quy chế, en: Statute}}
      - {code: HD, label: {vi: Hướng dẫn, en: Guidance}}
      - {code: BB, label: {vi: Biên bản, en: Minutes}}
      - {code: GM, label: {vi: Giấy mời, en: Invitation}}
  QuyenHanKy:
    label: {vi: Quyền hạn của người ký, en: Authority to sign}
    confidence: "?"
    open: true
    items:
      - {code: T/M, label: {vi: Thay mặt, en: On behalf of}}
      - {code: K/T, label: {vi: Ký thay, en: For the head}}
      - {code: T/L, label: {vi: Thừa lệnh, en: By order of}}
  TrangThaiViec:
    label: {vi: Trạng thái, en: Status}
    confidence: "?"
    open: true
    items:
      - {code: open, label: {vi: Đang làm, en: In progress}}
      - {code: done, label: {vi: Đã xong, en: Done}}

collections:
  - id: tasks
    label: {vi: Nhiệm vụ, en: Tasks}
    title: NoiDung
    same:
      - {fields: [TuChiDao, NoiDung]}
      - {fields: [TuChiDaoTinh, NoiDung]}
      - {fields: [TuVanBan, NoiDung]}
      - {fields: [TuKetLuan, NoiDung]}
    status: TrangThai
    assigned: NguoiLam
    columns: [NgayGiao, NoiDung, NguoiLam, Han, TrangThai]
    sort: {field: NgayGiao, desc: true}
    asks: [NoiDung, NguoiLam, Han]
    kpi: {received: NgayGiao, resolved: NgayXong, due: Han, closed: [done]}
    starts: open
    work: {by: NguoiGiao, first: HanDau}
    moves:
      - {id: finish, label: {vi: Đã xong, en: Finish}, from: [open], to: done, offers: [KetQua], sets: [NgayXong]}
      - {id: extend, label: {vi: Gia hạn, en: Extend}, from: [open], asks: [Han], clock: extend}
    privacy: {personal: [NoiDung, KetQua]}
    fields:
      - {id: 1, name: NoiDung, label: {vi: Nội dung, en: What to do}, type: multiline, required: true, search: true,
         policy: review}
      - {id: 2, name: NguoiLam, label: {vi: Người thực hiện, en: Given to}, type: code, list: CanBo, filter: true,
         policy: review}
      - {id: 3, name: NguoiGiao, label: {vi: Người giao, en: Given by}, type: code, list: CanBo, filter: true}
      - {id: 4, name: NgayGiao, label: {vi: Ngày giao, en: Given}, type: datetime, filter: true, sortable: true}
      - {id: 5, name: Han, label: {vi: Hạn, en: Due}, type: datetime, filter: true, sortable: true, policy: review}
      - {id: 6, name: HanDau, label: {vi: Hạn ban đầu, en: First deadline}, type: datetime, policy: min}
      - {id: 7, name: NgayXong, label: {vi: Ngày xong, en: Done}, type: datetime, sortable: true}
      - {id: 8, name: TrangThai, label: {vi: Trạng thái, en: Status}, type: code, list: TrangThaiViec, filter: true,
         policy: review}
      - {id: 9, name: KetQua, label: {vi: Kết quả, en: Result}, type: multiline, search: true, policy: review}
      - {id: 10, name: TuKetLuan, label: {vi: Từ kết luận, en: From the conclusion}, type: text, filter: true,
         link: {to: conclusions, label: {vi: Giao việc, en: Make a task}, asks: [NoiDung, NguoiLam, Han],
           copies: {NoiDung: NoiDung, Han: Han}, date_in: NoiDung}}
      - {id: 11, name: TuVanBan, label: {vi: Từ văn bản đến, en: From the document}, type: text, filter: true,
         link: {to: documents, label: {vi: Giao việc, en: Make a task}, asks: [NoiDung, NguoiLam, Han], marks: assigned,
           copies: {NoiDung: TrichYeu, Han: Han, NguoiLam: NguoiLam}}}
      - {id: 40, name: TuChiDao, label: {vi: Từ chỉ đạo, en: From the directive}, type: text, max: 64, filter: true,
         link: {to: directives, label: {vi: Giao việc, en: Make a task}, asks: [NoiDung, NguoiLam, Han],
           copies: {NoiDung: NoiDung, Han: Han}}}
      - {id: 41, name: TuChiDaoTinh, label: {vi: Từ chỉ đạo của tỉnh, en: From the province's directive}, type: text,
         max: 64, filter: true,
         link: {to: province_directives, label: {vi: Giao việc, en: Make a task}, asks: [NoiDung, NguoiLam, Han],
           copies: {NoiDung: NoiDung, Han: Han}}}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 63, name: CacBuoc, label: {vi: Các bước, en: Steps}, type: list, max: 8000, kept_by: steps}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 98, name: CacLanKetThuc, label: {vi: Các lần kết thúc trước, en: Earlier endings}, type: list, max: 1000,
         kept_by: reopenings}
      - {id: 99, name: MoLaiLuc, label: {vi: Mở lại lúc, en: Reopened at}, type: datetime, sortable: true,
         kept_by: reopenings}
    sections:
      - label: {vi: Nhiệm vụ, en: Task}
        fields: [NoiDung, NguoiLam, Han, HanDau, TrangThai, KetQua, NguoiGiao, NgayGiao, NgayXong]
