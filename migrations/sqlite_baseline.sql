-- What the migrations up to 0151 make of an empty SQLite database. Later ones run on top of it.
-- Written by `python -m tests.baseline`; tests/arch/test_migrations.py compares the two ways.

CREATE TABLE alembic_version (
	version_num VARCHAR(32) NOT NULL,
	CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num)
);

CREATE TABLE account (
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	kind VARCHAR NOT NULL, cash BOOLEAN DEFAULT 0 NOT NULL, closed_on DATE,
	CONSTRAINT pk_account PRIMARY KEY (code)
);

CREATE TABLE audit_entry (
	id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	user_id INTEGER NOT NULL,
	hat VARCHAR NOT NULL,
	actor_name VARCHAR NOT NULL,
	action VARCHAR NOT NULL,
	object_kind VARCHAR NOT NULL,
	object_id VARCHAR NOT NULL,
	payload BLOB NOT NULL,
	mac BLOB NOT NULL,
	CONSTRAINT pk_audit_entry PRIMARY KEY (id)
);

CREATE INDEX ix_audit_entry_action ON audit_entry (action);

CREATE INDEX ix_audit_entry_object ON audit_entry (object_kind, object_id);

CREATE TABLE audit_head (
	size INTEGER NOT NULL,
	root BLOB NOT NULL,
	signed_at DATETIME NOT NULL,
	key_id VARCHAR NOT NULL,
	public_key BLOB NOT NULL,
	peaks BLOB NOT NULL,
	signature BLOB NOT NULL,
	CONSTRAINT pk_audit_head PRIMARY KEY (size)
);

CREATE TABLE audit_seal (
	position INTEGER NOT NULL,
	entry_id INTEGER NOT NULL,
	leaf_hash BLOB NOT NULL,
	CONSTRAINT pk_audit_seal PRIMARY KEY (position),
	CONSTRAINT uq_audit_seal_entry_id UNIQUE (entry_id),
	CONSTRAINT uq_audit_seal_leaf_hash UNIQUE (leaf_hash)
);

CREATE TABLE body (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	kind VARCHAR(32) NOT NULL, most_seats INTEGER DEFAULT '0' NOT NULL, term_months INTEGER DEFAULT '0' NOT NULL, stays BOOLEAN DEFAULT 1 NOT NULL, notice_days INTEGER DEFAULT '7' NOT NULL, demand_percent INTEGER DEFAULT '20' NOT NULL,
	CONSTRAINT pk_body PRIMARY KEY (id),
	CONSTRAINT uq_body_code UNIQUE (code)
);

CREATE TABLE cluster (
	id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	legal_form VARCHAR NOT NULL,
	territory VARCHAR NOT NULL,
	founded_on DATE,
	zone VARCHAR NOT NULL,
	currency VARCHAR NOT NULL,
	locale VARCHAR NOT NULL,
	help_email VARCHAR NOT NULL, competition_statement VARCHAR DEFAULT '' NOT NULL, extras VARCHAR DEFAULT '' NOT NULL, country VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_cluster PRIMARY KEY (id),
	CONSTRAINT ck_cluster_one_row CHECK (id = 1)
);

CREATE TABLE college (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	CONSTRAINT pk_college PRIMARY KEY (id),
	CONSTRAINT uq_college_code UNIQUE (code)
);

CREATE TABLE department (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL, ended_on DATE, reviews BOOLEAN DEFAULT 1 NOT NULL, public BOOLEAN DEFAULT 1 NOT NULL,
	CONSTRAINT pk_department PRIMARY KEY (id),
	CONSTRAINT uq_department_code UNIQUE (code)
);

CREATE TABLE entry (
	id INTEGER NOT NULL,
	booked_on DATE NOT NULL,
	text VARCHAR NOT NULL,
	source VARCHAR NOT NULL,
	reverses_id INTEGER,
	recorded_at DATETIME NOT NULL,
	posted BOOLEAN NOT NULL, text_wording VARCHAR, source_wording VARCHAR,
	CONSTRAINT pk_entry PRIMARY KEY (id),
	CONSTRAINT fk_entry_reverses_id_entry FOREIGN KEY(reverses_id) REFERENCES entry (id),
	CONSTRAINT uq_entry_reverses_id UNIQUE (reverses_id)
);

CREATE INDEX ix_entry_booked_on ON entry (booked_on);

CREATE TABLE holiday (
	id INTEGER NOT NULL,
	month INTEGER NOT NULL,
	day INTEGER NOT NULL,
	year INTEGER,
	name VARCHAR NOT NULL,
	CONSTRAINT pk_holiday PRIMARY KEY (id),
	CONSTRAINT uq_holiday_month_day_year UNIQUE (month, day, year)
);

CREATE TABLE import_run (
	id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	file_name VARCHAR NOT NULL,
	file_hash VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	user_id INTEGER NOT NULL,
	mapping VARCHAR NOT NULL,
	content BLOB,
	created INTEGER NOT NULL,
	changed INTEGER NOT NULL,
	unchanged INTEGER NOT NULL,
	refused INTEGER NOT NULL,
	applied_at DATETIME,
	undone_at DATETIME, refused_rows VARCHAR DEFAULT '[]' NOT NULL, fees VARCHAR DEFAULT '{}' NOT NULL,
	CONSTRAINT pk_import_run PRIMARY KEY (id)
);

CREATE TABLE job (
	id INTEGER NOT NULL,
	"key" VARCHAR NOT NULL,
	kind VARCHAR NOT NULL,
	arguments VARCHAR NOT NULL,
	run_at DATETIME NOT NULL,
	leased_until DATETIME,
	tries INTEGER NOT NULL,
	done_at DATETIME,
	last_error VARCHAR NOT NULL,
	CONSTRAINT pk_job PRIMARY KEY (id),
	CONSTRAINT uq_job_key UNIQUE ("key")
);

CREATE INDEX ix_job_due ON job (done_at, run_at);

CREATE TABLE motion (
	id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	mover VARCHAR NOT NULL,
	follows_id INTEGER,
	created_at DATETIME NOT NULL, corrected_title VARCHAR, title_corrected_on DATE, concerned_member_id INTEGER CONSTRAINT fk_motion_concerned_member_id_member REFERENCES member (id),
	CONSTRAINT pk_motion PRIMARY KEY (id),
	CONSTRAINT fk_motion_follows_id_motion FOREIGN KEY(follows_id) REFERENCES motion (id)
);

CREATE TABLE number_series (
	name VARCHAR NOT NULL,
	year INTEGER NOT NULL,
	last INTEGER NOT NULL,
	CONSTRAINT pk_number_series PRIMARY KEY (name, year)
);

CREATE TABLE rate_window (
	"key" VARCHAR NOT NULL,
	started_at DATETIME NOT NULL,
	hits INTEGER NOT NULL,
	CONSTRAINT pk_rate_window PRIMARY KEY ("key")
);

CREATE TABLE category (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	unit VARCHAR NOT NULL,
	college_id INTEGER,
	CONSTRAINT pk_category PRIMARY KEY (id),
	CONSTRAINT fk_category_college_id_college FOREIGN KEY(college_id) REFERENCES college (id),
	CONSTRAINT uq_category_code UNIQUE (code)
);

CREATE TABLE import_change (
	id INTEGER NOT NULL,
	run_id INTEGER NOT NULL,
	object_kind VARCHAR NOT NULL,
	object_id INTEGER NOT NULL,
	"before" VARCHAR NOT NULL,
	"after" VARCHAR NOT NULL,
	CONSTRAINT pk_import_change PRIMARY KEY (id),
	CONSTRAINT fk_import_change_run_id_import_run FOREIGN KEY(run_id) REFERENCES import_run (id)
);

CREATE INDEX ix_import_change_run ON import_change (run_id);

CREATE TABLE mail (
	id INTEGER NOT NULL,
	"key" VARCHAR NOT NULL,
	user_id INTEGER,
	"to" VARCHAR NOT NULL,
	subject VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	secret BOOLEAN NOT NULL,
	created_at DATETIME NOT NULL,
	not_before DATETIME NOT NULL,
	leased_until DATETIME,
	sent_at DATETIME,
	tries INTEGER NOT NULL,
	last_error VARCHAR NOT NULL, unsubscribe VARCHAR DEFAULT '' NOT NULL, enclosure VARCHAR DEFAULT '' NOT NULL, urgent BOOLEAN DEFAULT 0 NOT NULL, given_up_at DATETIME, button VARCHAR DEFAULT '' NOT NULL, language VARCHAR DEFAULT 'en' NOT NULL, paused_by VARCHAR(32), layout VARCHAR DEFAULT '' NOT NULL, premise VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_mail PRIMARY KEY (id),
	CONSTRAINT fk_mail_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT uq_mail_key UNIQUE ("key")
);

CREATE INDEX ix_mail_due ON mail (sent_at, not_before);

CREATE TABLE recovery_code (
	id INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	code_hash VARCHAR NOT NULL,
	used_at DATETIME,
	CONSTRAINT pk_recovery_code PRIMARY KEY (id),
	CONSTRAINT fk_recovery_code_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_recovery_code_user_id ON recovery_code (user_id);

CREATE TABLE rule_profile (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	version INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	source VARCHAR NOT NULL,
	rule VARCHAR NOT NULL,
	counting VARCHAR NOT NULL,
	body_id INTEGER NOT NULL,
	opening_days INTEGER NOT NULL,
	review_days INTEGER NOT NULL,
	mandate_days INTEGER NOT NULL,
	in_force_from DATE NOT NULL, terms VARCHAR DEFAULT '{}' NOT NULL, status VARCHAR(32) DEFAULT 'adopted' NOT NULL, is_default BOOLEAN DEFAULT 0 NOT NULL, replaces_default BOOLEAN DEFAULT 0 NOT NULL, retires BOOLEAN DEFAULT 0 NOT NULL, needs_check BOOLEAN DEFAULT 0 NOT NULL, corrected_name VARCHAR,
	CONSTRAINT pk_rule_profile PRIMARY KEY (id),
	CONSTRAINT fk_rule_profile_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT uq_rule_profile_code_version UNIQUE (code, version)
);

CREATE TABLE sign_in_link (
	id INTEGER NOT NULL,
	token_hash VARCHAR NOT NULL,
	user_id INTEGER NOT NULL,
	purpose VARCHAR NOT NULL,
	next_url VARCHAR NOT NULL,
	created_at DATETIME NOT NULL,
	expires_at DATETIME NOT NULL,
	used_at DATETIME, hat_key VARCHAR DEFAULT '' NOT NULL, appointment_id INTEGER,
	CONSTRAINT pk_sign_in_link PRIMARY KEY (id),
	CONSTRAINT fk_sign_in_link_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT uq_sign_in_link_token_hash UNIQUE (token_hash)
);

CREATE INDEX ix_sign_in_link_user_id ON sign_in_link (user_id);

CREATE TABLE sign_in_session (
	id INTEGER NOT NULL,
	token_hash VARCHAR NOT NULL,
	user_id INTEGER NOT NULL,
	hat_key VARCHAR NOT NULL,
	created_at DATETIME NOT NULL,
	expires_at DATETIME NOT NULL,
	revoked_at DATETIME,
	address VARCHAR NOT NULL,
	browser VARCHAR NOT NULL,
	method VARCHAR NOT NULL,
	CONSTRAINT pk_sign_in_session PRIMARY KEY (id),
	CONSTRAINT fk_sign_in_session_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT uq_sign_in_session_token_hash UNIQUE (token_hash)
);

CREATE INDEX ix_sign_in_session_user_id ON sign_in_session (user_id);

CREATE TABLE subject (
	id INTEGER NOT NULL,
	motion_id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	code VARCHAR NOT NULL,
	title VARCHAR NOT NULL,
	own_minor BIGINT NOT NULL, cost VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_subject PRIMARY KEY (id),
	CONSTRAINT fk_subject_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT uq_subject_motion_id_code UNIQUE (motion_id, code)
);

CREATE INDEX ix_subject_motion_id ON subject (motion_id);

CREATE TABLE weight_band (
	id INTEGER NOT NULL,
	tariff_id INTEGER NOT NULL,
	below_minor BIGINT,
	votes INTEGER NOT NULL,
	CONSTRAINT pk_weight_band PRIMARY KEY (id),
	CONSTRAINT fk_weight_band_tariff_id_tariff FOREIGN KEY(tariff_id) REFERENCES tariff (id)
);

CREATE INDEX ix_weight_band_tariff_id ON weight_band (tariff_id);

CREATE TABLE member (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	category_id INTEGER NOT NULL,
	status VARCHAR(32) NOT NULL,
	joined_on DATE,
	left_on DATE,
	start_up BOOLEAN NOT NULL,
	public_body BOOLEAN NOT NULL,
	needs_mandate BOOLEAN NOT NULL,
	website VARCHAR NOT NULL,
	email VARCHAR NOT NULL,
	address VARCHAR NOT NULL,
	country VARCHAR NOT NULL, buyer_reference VARCHAR DEFAULT '' NOT NULL, street VARCHAR DEFAULT '' NOT NULL, postcode VARCHAR DEFAULT '' NOT NULL, town VARCHAR DEFAULT '' NOT NULL, tax_number VARCHAR DEFAULT '' NOT NULL, tax_exemption VARCHAR DEFAULT '' NOT NULL, billing_name VARCHAR DEFAULT '' NOT NULL, billing_address VARCHAR DEFAULT '' NOT NULL, billing_country VARCHAR DEFAULT '' NOT NULL, billing_tax_number VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_member PRIMARY KEY (id),
	CONSTRAINT fk_member_category_id_category FOREIGN KEY(category_id) REFERENCES category (id),
	CONSTRAINT uq_member_code UNIQUE (code)
);

CREATE INDEX ix_member_category_id ON member (category_id);

CREATE INDEX ix_member_name ON member (name);

CREATE TABLE subject_share (
	subject_id INTEGER NOT NULL,
	department_id INTEGER NOT NULL,
	minor BIGINT NOT NULL,
	CONSTRAINT pk_subject_share PRIMARY KEY (subject_id, department_id),
	CONSTRAINT fk_subject_share_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT fk_subject_share_subject_id_subject FOREIGN KEY(subject_id) REFERENCES subject (id)
);

CREATE TABLE tariff_rule (
	id INTEGER NOT NULL,
	tariff_id INTEGER NOT NULL,
	category_id INTEGER NOT NULL,
	unit VARCHAR NOT NULL,
	fixed_minor BIGINT NOT NULL,
	per_unit_minor BIGINT NOT NULL,
	cap_minor BIGINT NOT NULL,
	CONSTRAINT pk_tariff_rule PRIMARY KEY (id),
	CONSTRAINT ck_tariff_rule_not_negative CHECK (fixed_minor >= 0 AND per_unit_minor >= 0 AND cap_minor >= 0),
	CONSTRAINT fk_tariff_rule_category_id_category FOREIGN KEY(category_id) REFERENCES category (id),
	CONSTRAINT fk_tariff_rule_tariff_id_tariff FOREIGN KEY(tariff_id) REFERENCES tariff (id),
	CONSTRAINT uq_tariff_rule_tariff_id_category_id UNIQUE (tariff_id, category_id)
);

CREATE TABLE vote (
	id INTEGER NOT NULL,
	motion_id INTEGER NOT NULL,
	profile_id INTEGER NOT NULL,
	body_id INTEGER NOT NULL,
	counting VARCHAR NOT NULL,
	rule VARCHAR NOT NULL,
	rule_hash VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	text_hash VARCHAR NOT NULL,
	record_date DATE,
	opens_at DATETIME,
	closes_at DATETIME,
	withdrawn_at DATETIME,
	declared_at DATETIME,
	created_at DATETIME NOT NULL, terms VARCHAR DEFAULT '{}' NOT NULL, may_change BOOLEAN DEFAULT 1 NOT NULL, announced_at DATETIME, expires_at DATETIME, annulled_at DATETIME, tallied_at DATETIME, roll_frozen BOOLEAN DEFAULT 0 NOT NULL, kind VARCHAR(32) DEFAULT 'motion' NOT NULL, electorate VARCHAR DEFAULT '' NOT NULL, secret BOOLEAN DEFAULT 0 NOT NULL, room VARCHAR(32), confidential BOOLEAN DEFAULT 0 NOT NULL, follows_id INTEGER CONSTRAINT fk_vote_follows_id_vote REFERENCES vote (id), competition_confirmed_by VARCHAR, recorded BOOLEAN DEFAULT 0 NOT NULL, notice_waived BOOLEAN DEFAULT 0 NOT NULL, made_secret BOOLEAN DEFAULT 0 NOT NULL, lapsed_notice_at DATETIME, lapsed_notice_of VARCHAR, amendment_id INTEGER, amends_id INTEGER, advice_unchecked BOOLEAN DEFAULT 0 NOT NULL, completed_at DATETIME,
	CONSTRAINT pk_vote PRIMARY KEY (id),
	CONSTRAINT fk_vote_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT fk_vote_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT fk_vote_profile_id_rule_profile FOREIGN KEY(profile_id) REFERENCES rule_profile (id)
);

CREATE INDEX ix_vote_closes_at ON vote (closes_at);

CREATE INDEX ix_vote_motion_id ON vote (motion_id);

CREATE TABLE agenda_item (
	id INTEGER NOT NULL,
	meeting_id INTEGER NOT NULL,
	position INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	purpose VARCHAR NOT NULL,
	kind VARCHAR(32) NOT NULL,
	minutes_planned INTEGER NOT NULL,
	vote_id INTEGER,
	minute VARCHAR NOT NULL, held BOOLEAN DEFAULT 0 NOT NULL, released_at DATETIME, released_by VARCHAR DEFAULT '' NOT NULL, release_reason VARCHAR DEFAULT '' NOT NULL, outcome VARCHAR(32), agreed_by VARCHAR DEFAULT '' NOT NULL, confidential BOOLEAN DEFAULT 0 NOT NULL, earlier_vote_id INTEGER CONSTRAINT fk_agenda_item_earlier_vote_id_vote REFERENCES vote (id), released_words VARCHAR DEFAULT '' NOT NULL, corrected_title VARCHAR, title_corrected_on DATE, unannounced BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_agenda_item PRIMARY KEY (id),
	CONSTRAINT fk_agenda_item_meeting_id_meeting FOREIGN KEY(meeting_id) REFERENCES meeting (id),
	CONSTRAINT fk_agenda_item_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT uq_agenda_item_meeting_id_position UNIQUE (meeting_id, position)
);

CREATE INDEX ix_agenda_item_vote_id ON agenda_item (vote_id);

CREATE TABLE assessment (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	year INTEGER NOT NULL,
	tariff_id INTEGER NOT NULL,
	amount_minor BIGINT NOT NULL,
	computation VARCHAR NOT NULL,
	assessed_at DATETIME NOT NULL, relieved_minor BIGINT DEFAULT '0' NOT NULL, joined_on DATE,
	CONSTRAINT pk_assessment PRIMARY KEY (id),
	CONSTRAINT ck_assessment_not_negative CHECK (amount_minor >= 0),
	CONSTRAINT fk_assessment_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_assessment_tariff_id_tariff FOREIGN KEY(tariff_id) REFERENCES tariff (id),
	CONSTRAINT uq_assessment_member_id_year UNIQUE (member_id, year)
);

CREATE INDEX ix_assessment_year ON assessment (year);

CREATE TABLE decision (
	id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	year INTEGER NOT NULL,
	sequence INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	outcome VARCHAR NOT NULL,
	result VARCHAR NOT NULL,
	result_hash VARCHAR NOT NULL,
	decided_at DATETIME NOT NULL,
	declared_at DATETIME NOT NULL,
	declared_by VARCHAR NOT NULL, corrected_title VARCHAR, title_corrected_on DATE, corrected_counts VARCHAR, advisory BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_decision PRIMARY KEY (id),
	CONSTRAINT fk_decision_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT uq_decision_number UNIQUE (number),
	CONSTRAINT uq_decision_vote_id UNIQUE (vote_id),
	CONSTRAINT uq_decision_year_sequence UNIQUE (year, sequence)
);

CREATE INDEX ix_decision_outcome ON decision (outcome);

CREATE TABLE leg (
	id INTEGER NOT NULL,
	entry_id INTEGER NOT NULL,
	account_code VARCHAR NOT NULL,
	member_id INTEGER,
	minor BIGINT NOT NULL,
	currency VARCHAR NOT NULL, fund_code VARCHAR DEFAULT 'dues' NOT NULL CONSTRAINT fk_leg_fund_code_fund REFERENCES fund (code),
	CONSTRAINT pk_leg PRIMARY KEY (id),
	CONSTRAINT ck_leg_not_zero CHECK (minor <> 0),
	CONSTRAINT fk_leg_account_code_account FOREIGN KEY(account_code) REFERENCES account (code),
	CONSTRAINT fk_leg_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_leg_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_leg_account_member ON leg (account_code, member_id);

CREATE INDEX ix_leg_entry_id ON leg (entry_id);

CREATE TABLE licence (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	issuer VARCHAR NOT NULL,
	scope VARCHAR NOT NULL,
	valid_from DATE,
	valid_to DATE, kind VARCHAR DEFAULT '' NOT NULL, document VARCHAR DEFAULT '' NOT NULL, not_renewed VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_licence PRIMARY KEY (id),
	CONSTRAINT fk_licence_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_licence_member_id ON licence (member_id);

CREATE TABLE payment (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	received_on DATE NOT NULL,
	amount_minor BIGINT NOT NULL,
	currency VARCHAR NOT NULL,
	reference VARCHAR NOT NULL,
	entry_id INTEGER NOT NULL,
	reversed_on DATE,
	reversal_entry_id INTEGER, reference_wording VARCHAR,
	CONSTRAINT pk_payment PRIMARY KEY (id),
	CONSTRAINT ck_payment_positive CHECK (amount_minor > 0),
	CONSTRAINT fk_payment_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_payment_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_payment_reversal_entry_id_entry FOREIGN KEY(reversal_entry_id) REFERENCES entry (id)
);

CREATE INDEX ix_payment_member ON payment (member_id);

CREATE TABLE roll_block (
	vote_id INTEGER NOT NULL,
	number INTEGER NOT NULL,
	kind VARCHAR(32) NOT NULL,
	college VARCHAR,
	category VARCHAR,
	weight INTEGER NOT NULL,
	recused BOOLEAN NOT NULL,
	casting BOOLEAN NOT NULL,
	electors INTEGER NOT NULL,
	CONSTRAINT pk_roll_block PRIMARY KEY (vote_id, number),
	CONSTRAINT fk_roll_block_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE seat (
	id INTEGER NOT NULL,
	body_id INTEGER NOT NULL,
	position INTEGER NOT NULL,
	label VARCHAR NOT NULL,
	member_id INTEGER,
	college_id INTEGER,
	votes BOOLEAN NOT NULL,
	is_chair BOOLEAN NOT NULL, is_office BOOLEAN DEFAULT 0 NOT NULL, abolished BOOLEAN DEFAULT 0 NOT NULL, unchecked BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_seat PRIMARY KEY (id),
	CONSTRAINT fk_seat_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT fk_seat_college_id_college FOREIGN KEY(college_id) REFERENCES college (id),
	CONSTRAINT fk_seat_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT uq_seat_body_id_position UNIQUE (body_id, position)
);

CREATE TABLE site (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	address VARCHAR NOT NULL,
	inside_territory BOOLEAN NOT NULL, jurisdiction VARCHAR DEFAULT '' NOT NULL, valid_from DATE, valid_to DATE,
	CONSTRAINT pk_site PRIMARY KEY (id),
	CONSTRAINT fk_site_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_site_member_id ON site (member_id);

CREATE TABLE unit_report (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	year INTEGER NOT NULL,
	units INTEGER NOT NULL,
	evidence VARCHAR NOT NULL,
	reported_on DATE NOT NULL,
	CONSTRAINT pk_unit_report PRIMARY KEY (id),
	CONSTRAINT fk_unit_report_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT uq_unit_report_member_id_year UNIQUE (member_id, year)
);

CREATE TABLE appointment (
	id INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	kind VARCHAR(32) NOT NULL,
	role VARCHAR(32) NOT NULL,
	member_id INTEGER,
	seat_id INTEGER,
	department_id INTEGER,
	rank INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	valid_from DATE NOT NULL,
	valid_to DATE,
	ended_at DATETIME,
	document VARCHAR NOT NULL,
	recorded_at DATETIME NOT NULL, awaits VARCHAR(32), term_to DATE, ending VARCHAR(32), relieves_id INTEGER, inherits VARCHAR DEFAULT '' NOT NULL, resigned BOOLEAN DEFAULT 0 NOT NULL, full_valid_to DATE, full_term_to DATE,
	CONSTRAINT pk_appointment PRIMARY KEY (id),
	CONSTRAINT ck_appointment_target CHECK ((kind = 'member') = (member_id IS NOT NULL) AND (kind = 'seat') = (seat_id IS NOT NULL) AND (kind = 'liaison') = (department_id IS NOT NULL)),
	CONSTRAINT ck_appointment_period CHECK (valid_to IS NULL OR valid_to >= valid_from),
	CONSTRAINT fk_appointment_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT fk_appointment_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_appointment_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id),
	CONSTRAINT fk_appointment_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_appointment_member ON appointment (member_id, role);

CREATE INDEX ix_appointment_seat ON appointment (seat_id);

CREATE INDEX ix_appointment_user ON appointment (user_id);

CREATE TABLE elector (
	id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	label VARCHAR NOT NULL,
	kind VARCHAR(32) NOT NULL,
	member_id INTEGER,
	seat_id INTEGER,
	college VARCHAR,
	category VARCHAR,
	weight INTEGER NOT NULL,
	entitled BOOLEAN NOT NULL,
	reason VARCHAR NOT NULL,
	recused BOOLEAN NOT NULL,
	recusal_ground VARCHAR NOT NULL,
	casting BOOLEAN NOT NULL,
	block INTEGER,
	CONSTRAINT pk_elector PRIMARY KEY (id),
	CONSTRAINT ck_elector_weight CHECK (weight >= 0),
	CONSTRAINT fk_elector_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_elector_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id),
	CONSTRAINT fk_elector_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT uq_elector_vote_id_code UNIQUE (vote_id, code)
);

CREATE INDEX ix_elector_member ON elector (member_id, vote_id);

CREATE INDEX ix_elector_seat ON elector (seat_id, vote_id);

CREATE TABLE instalment (
	id INTEGER NOT NULL,
	invoice_id INTEGER NOT NULL,
	"plan" INTEGER NOT NULL,
	position INTEGER NOT NULL,
	agreed_on DATE NOT NULL,
	replaced_on DATE,
	due_on DATE NOT NULL,
	amount_minor BIGINT NOT NULL, original_id INTEGER,
	CONSTRAINT pk_instalment PRIMARY KEY (id),
	CONSTRAINT fk_instalment_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id),
	CONSTRAINT uq_instalment_invoice_id_plan_position UNIQUE (invoice_id, "plan", position)
);

CREATE TABLE review (
	id INTEGER NOT NULL,
	decision_id INTEGER NOT NULL,
	department_id INTEGER NOT NULL,
	subject_kind VARCHAR NOT NULL,
	subject_code VARCHAR NOT NULL,
	subject_title VARCHAR NOT NULL,
	minor BIGINT NOT NULL,
	days INTEGER NOT NULL,
	notified_at DATETIME NOT NULL,
	ends_at DATETIME NOT NULL,
	answer VARCHAR(32),
	ground VARCHAR(32),
	remark VARCHAR NOT NULL,
	remedy VARCHAR NOT NULL,
	answered_at DATETIME,
	answered_by VARCHAR NOT NULL,
	deeming_recorded_at DATETIME, withdrawn_at DATETIME, withdrawn_why VARCHAR DEFAULT '' NOT NULL, reminded_at DATETIME,
	CONSTRAINT pk_review PRIMARY KEY (id),
	CONSTRAINT ck_review_ground CHECK (answer <> 'objected' OR (ground IS NOT NULL AND remedy <> '')),
	CONSTRAINT ck_review_answered CHECK ((answer IS NULL) = (answered_at IS NULL)),
	CONSTRAINT ck_review_days CHECK (days > 0),
	CONSTRAINT fk_review_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id),
	CONSTRAINT fk_review_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT uq_review_decision_id_department_id_subject_code UNIQUE (decision_id, department_id, subject_code)
);

CREATE INDEX ix_review_department ON review (department_id, ends_at);

CREATE INDEX ix_review_ends_at ON review (ends_at);

CREATE TABLE task_event (
	id INTEGER NOT NULL,
	task_id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	"by" VARCHAR NOT NULL,
	what VARCHAR NOT NULL,
	note VARCHAR NOT NULL,
	CONSTRAINT pk_task_event PRIMARY KEY (id),
	CONSTRAINT fk_task_event_task_id_task FOREIGN KEY(task_id) REFERENCES task (id)
);

CREATE INDEX ix_task_event_task_id ON task_event (task_id);

CREATE TABLE late_reaction (
	id INTEGER NOT NULL,
	review_id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	"by" VARCHAR NOT NULL,
	answer VARCHAR(32) NOT NULL,
	ground VARCHAR(32),
	remark VARCHAR NOT NULL,
	CONSTRAINT pk_late_reaction PRIMARY KEY (id),
	CONSTRAINT fk_late_reaction_review_id_review FOREIGN KEY(review_id) REFERENCES review (id)
);

CREATE INDEX ix_late_reaction_review_id ON late_reaction (review_id);

CREATE TABLE reminder (
	id INTEGER NOT NULL,
	instalment_id INTEGER NOT NULL,
	level INTEGER NOT NULL,
	sent_at DATETIME NOT NULL,
	CONSTRAINT pk_reminder PRIMARY KEY (id),
	CONSTRAINT fk_reminder_instalment_id_instalment FOREIGN KEY(instalment_id) REFERENCES instalment (id),
	CONSTRAINT uq_reminder_instalment_id_level UNIQUE (instalment_id, level)
);

CREATE TABLE review_pause (
	id INTEGER NOT NULL,
	review_id INTEGER NOT NULL,
	asked_at DATETIME NOT NULL,
	asked_by VARCHAR NOT NULL,
	question VARCHAR NOT NULL,
	answered_at DATETIME,
	answered_by VARCHAR NOT NULL,
	reply VARCHAR NOT NULL, due_on DATE,
	CONSTRAINT pk_review_pause PRIMARY KEY (id),
	CONSTRAINT fk_review_pause_review_id_review FOREIGN KEY(review_id) REFERENCES review (id)
);

CREATE INDEX ix_review_pause_review_id ON review_pause (review_id);

CREATE TRIGGER audit_entry_no_update BEFORE UPDATE ON audit_entry BEGIN SELECT RAISE(ABORT, 'audit_entry only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_entry_no_delete BEFORE DELETE ON audit_entry BEGIN SELECT RAISE(ABORT, 'audit_entry only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_entry_no_replace BEFORE INSERT ON audit_entry WHEN EXISTS (SELECT 1 FROM audit_entry WHERE id = NEW.id) BEGIN SELECT RAISE(ABORT, 'audit_entry only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_seal_no_update BEFORE UPDATE ON audit_seal BEGIN SELECT RAISE(ABORT, 'audit_seal only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_seal_no_delete BEFORE DELETE ON audit_seal BEGIN SELECT RAISE(ABORT, 'audit_seal only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_seal_no_replace BEFORE INSERT ON audit_seal WHEN EXISTS (SELECT 1 FROM audit_seal WHERE position = NEW.position OR entry_id = NEW.entry_id OR leaf_hash = NEW.leaf_hash) BEGIN SELECT RAISE(ABORT, 'audit_seal only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_head_no_update BEFORE UPDATE ON audit_head BEGIN SELECT RAISE(ABORT, 'audit_head only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_head_no_delete BEFORE DELETE ON audit_head BEGIN SELECT RAISE(ABORT, 'audit_head only grows: its rows are never changed or removed'); END;

CREATE TRIGGER audit_head_no_replace BEFORE INSERT ON audit_head WHEN EXISTS (SELECT 1 FROM audit_head WHERE size = NEW.size) BEGIN SELECT RAISE(ABORT, 'audit_head only grows: its rows are never changed or removed'); END;

CREATE TRIGGER entry_begins_unposted BEFORE INSERT ON entry WHEN NEW.posted BEGIN SELECT RAISE(ABORT, 'an entry is posted after its legs are written'); END;

CREATE TRIGGER entry_no_replace BEFORE INSERT ON entry WHEN EXISTS (SELECT 1 FROM entry WHERE id = NEW.id OR reverses_id = NEW.reverses_id) BEGIN SELECT RAISE(ABORT, 'an entry is never replaced'); END;

CREATE TRIGGER entry_no_update BEFORE UPDATE ON entry WHEN OLD.posted OR NEW.id <> OLD.id OR NEW.reverses_id IS NOT OLD.reverses_id BEGIN SELECT RAISE(ABORT, 'a posted entry never changes; reverse it by another one'); END;

CREATE TRIGGER entry_no_delete BEFORE DELETE ON entry WHEN OLD.posted BEGIN SELECT RAISE(ABORT, 'a posted entry is never removed'); END;

CREATE TRIGGER leg_is_whole BEFORE INSERT ON leg WHEN typeof(NEW.minor) <> 'integer' BEGIN SELECT RAISE(ABORT, 'a leg is a whole number of minor units'); END;

CREATE TRIGGER leg_no_addition BEFORE INSERT ON leg WHEN (SELECT posted FROM entry WHERE id = NEW.entry_id) BEGIN SELECT RAISE(ABORT, 'a posted entry gets no further leg'); END;

CREATE TRIGGER leg_no_replace BEFORE INSERT ON leg WHEN EXISTS (SELECT 1 FROM leg WHERE id = NEW.id) BEGIN SELECT RAISE(ABORT, 'a leg is never replaced'); END;

CREATE TRIGGER leg_no_update BEFORE UPDATE ON leg WHEN 1 BEGIN SELECT RAISE(ABORT, 'a leg never changes'); END;

CREATE TRIGGER leg_no_delete BEFORE DELETE ON leg WHEN (SELECT posted FROM entry WHERE id = OLD.entry_id) BEGIN SELECT RAISE(ABORT, 'a leg of a posted entry is never removed'); END;

CREATE TABLE setup_skip (
	step VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	CONSTRAINT pk_setup_skip PRIMARY KEY (step)
);

CREATE TABLE submission (
	"key" VARCHAR NOT NULL,
	object_id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	CONSTRAINT pk_submission PRIMARY KEY ("key")
);

CREATE INDEX ix_submission_at ON submission (at);

CREATE TABLE stuck_work (
	kind VARCHAR NOT NULL,
	object_id INTEGER NOT NULL,
	since DATETIME NOT NULL,
	last_at DATETIME NOT NULL,
	tries INTEGER NOT NULL,
	error VARCHAR NOT NULL,
	CONSTRAINT pk_stuck_work PRIMARY KEY (kind, object_id)
);

CREATE TABLE tariff_draft (
	id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	from_year INTEGER NOT NULL,
	document VARCHAR NOT NULL,
	author_id INTEGER NOT NULL,
	drafted_at DATETIME NOT NULL,
	discarded_at DATETIME,
	tariff_id INTEGER, proposed_at DATETIME,
	CONSTRAINT pk_tariff_draft PRIMARY KEY (id),
	CONSTRAINT fk_tariff_draft_tariff_id_tariff FOREIGN KEY(tariff_id) REFERENCES tariff (id),
	CONSTRAINT uq_tariff_draft_tariff_id UNIQUE (tariff_id)
);

CREATE TABLE tariff_document (
	tariff_id INTEGER NOT NULL,
	document VARCHAR NOT NULL,
	valid_to DATE,
	CONSTRAINT pk_tariff_document PRIMARY KEY (tariff_id),
	CONSTRAINT fk_tariff_document_tariff_id_tariff FOREIGN KEY(tariff_id) REFERENCES tariff (id)
);

CREATE TABLE assessment_votes (
	assessment_id INTEGER NOT NULL,
	votes INTEGER NOT NULL,
	CONSTRAINT pk_assessment_votes PRIMARY KEY (assessment_id),
	CONSTRAINT fk_assessment_votes_assessment_id_assessment FOREIGN KEY(assessment_id) REFERENCES assessment (id),
	CONSTRAINT ck_assessment_votes_not_negative CHECK (votes >= 0)
);

CREATE TABLE unit_declaration (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	year INTEGER NOT NULL,
	unit VARCHAR NOT NULL,
	value VARCHAR NOT NULL,
	evidence VARCHAR NOT NULL,
	declared_on DATE NOT NULL,
	declared_by_id INTEGER NOT NULL,
	declared_by VARCHAR NOT NULL,
	state VARCHAR(32) NOT NULL,
	decided_by_id INTEGER,
	decided_by VARCHAR NOT NULL,
	decided_on DATE,
	remark VARCHAR NOT NULL, lasts BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_unit_declaration PRIMARY KEY (id),
	CONSTRAINT fk_unit_declaration_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_unit_declaration_member ON unit_declaration (member_id, year);

CREATE UNIQUE INDEX uq_unit_declaration_approved ON unit_declaration (member_id, year, unit) WHERE state = 'approved';

CREATE TABLE relief (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	kind VARCHAR(32) NOT NULL,
	percent INTEGER NOT NULL,
	amount_minor BIGINT NOT NULL,
	valid_from DATE NOT NULL,
	valid_to DATE NOT NULL,
	reason VARCHAR NOT NULL,
	proposed_by_id INTEGER NOT NULL,
	proposed_by VARCHAR NOT NULL,
	proposed_at DATETIME NOT NULL,
	approved_by_id INTEGER,
	approved_by VARCHAR NOT NULL,
	approved_at DATETIME,
	refused_at DATETIME, parts INTEGER DEFAULT '0' NOT NULL,
	CONSTRAINT pk_relief PRIMARY KEY (id),
	CONSTRAINT fk_relief_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT ck_relief_size CHECK (percent BETWEEN 0 AND 100 AND amount_minor >= 0),
	CONSTRAINT ck_relief_period CHECK (valid_to >= valid_from),
	CONSTRAINT ck_relief_two_persons CHECK (approved_by_id IS NULL OR approved_by_id <> proposed_by_id)
);

CREATE INDEX ix_relief_member ON relief (member_id);

CREATE TABLE file_content (
	sha256 VARCHAR NOT NULL,
	size INTEGER NOT NULL,
	content BLOB NOT NULL,
	CONSTRAINT pk_file_content PRIMARY KEY (sha256),
	CONSTRAINT ck_file_content_not_empty CHECK (size > 0)
);

CREATE TABLE stored_file (
	id INTEGER NOT NULL,
	sha256 VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	media_type VARCHAR NOT NULL,
	size INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	stored_at DATETIME NOT NULL,
	CONSTRAINT pk_stored_file PRIMARY KEY (id),
	CONSTRAINT fk_stored_file_sha256_file_content FOREIGN KEY(sha256) REFERENCES file_content (sha256)
);

CREATE INDEX ix_stored_file_sha256 ON stored_file (sha256);

CREATE TABLE making (
	id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	title VARCHAR NOT NULL,
	arguments VARCHAR NOT NULL,
	back VARCHAR NOT NULL,
	user_id INTEGER NOT NULL,
	hat_key VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	label VARCHAR NOT NULL,
	for_staff BOOLEAN NOT NULL,
	asked_at DATETIME NOT NULL,
	total INTEGER NOT NULL,
	done INTEGER NOT NULL,
	file_id INTEGER,
	ended_at DATETIME,
	cancelled BOOLEAN NOT NULL,
	fault VARCHAR NOT NULL,
	CONSTRAINT pk_making PRIMARY KEY (id),
	CONSTRAINT ck_making_counts CHECK (done >= 0 AND total >= 0),
	CONSTRAINT fk_making_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id)
);

CREATE INDEX ix_making_user_id ON making (user_id);

CREATE TABLE making_part (
	id INTEGER NOT NULL,
	making_id INTEGER NOT NULL,
	position INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	content BLOB NOT NULL,
	CONSTRAINT pk_making_part PRIMARY KEY (id),
	CONSTRAINT fk_making_part_making_id_making FOREIGN KEY(making_id) REFERENCES making (id),
	CONSTRAINT uq_making_part_making_id_position UNIQUE (making_id, position)
);

CREATE TABLE invoice_party (
	invoice_id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	address VARCHAR NOT NULL,
	country VARCHAR NOT NULL, buyer_reference VARCHAR DEFAULT '' NOT NULL, purchase_order VARCHAR DEFAULT '' NOT NULL, street VARCHAR DEFAULT '' NOT NULL, postcode VARCHAR DEFAULT '' NOT NULL, town VARCHAR DEFAULT '' NOT NULL, tax_number VARCHAR DEFAULT '' NOT NULL, tax_exemption VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_invoice_party PRIMARY KEY (invoice_id),
	CONSTRAINT fk_invoice_party_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE TABLE mandate (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	reference VARCHAR NOT NULL,
	scheme VARCHAR(32) NOT NULL,
	one_off BOOLEAN NOT NULL,
	holder VARCHAR NOT NULL,
	iban VARCHAR NOT NULL,
	bic VARCHAR NOT NULL,
	signed_on DATE NOT NULL,
	recorded_at DATETIME NOT NULL,
	ended_on DATE,
	end_reason VARCHAR NOT NULL, collected_before_on DATE, collected_before_noted_at DATETIME,
	CONSTRAINT pk_mandate PRIMARY KEY (id),
	CONSTRAINT fk_mandate_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT uq_mandate_reference UNIQUE (reference)
);

CREATE INDEX ix_mandate_member_id ON mandate (member_id);

CREATE TABLE debit_batch (
	id INTEGER NOT NULL,
	message VARCHAR NOT NULL,
	scheme VARCHAR(32) NOT NULL,
	collect_on DATE NOT NULL,
	currency VARCHAR NOT NULL,
	version VARCHAR NOT NULL,
	file_id INTEGER NOT NULL,
	prepared_at DATETIME NOT NULL,
	sent_on DATE,
	booked_on DATE,
	withdrawn_on DATE,
	CONSTRAINT pk_debit_batch PRIMARY KEY (id),
	CONSTRAINT fk_debit_batch_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id),
	CONSTRAINT uq_debit_batch_message UNIQUE (message)
);

CREATE TABLE debit (
	id INTEGER NOT NULL,
	batch_id INTEGER NOT NULL,
	position INTEGER NOT NULL,
	instalment_id INTEGER NOT NULL,
	invoice_id INTEGER NOT NULL,
	mandate_id INTEGER NOT NULL,
	sequence VARCHAR NOT NULL,
	amount_minor BIGINT NOT NULL,
	payment_id INTEGER,
	ended_on DATE,
	end_reason VARCHAR NOT NULL,
	charges_minor BIGINT NOT NULL,
	CONSTRAINT pk_debit PRIMARY KEY (id),
	CONSTRAINT ck_debit_amounts CHECK (amount_minor > 0 AND charges_minor >= 0),
	CONSTRAINT fk_debit_batch_id_debit_batch FOREIGN KEY(batch_id) REFERENCES debit_batch (id),
	CONSTRAINT fk_debit_instalment_id_instalment FOREIGN KEY(instalment_id) REFERENCES instalment (id),
	CONSTRAINT fk_debit_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id),
	CONSTRAINT fk_debit_mandate_id_mandate FOREIGN KEY(mandate_id) REFERENCES mandate (id),
	CONSTRAINT fk_debit_payment_id_payment FOREIGN KEY(payment_id) REFERENCES payment (id),
	CONSTRAINT uq_debit_batch_id_position UNIQUE (batch_id, position)
);

CREATE UNIQUE INDEX uq_debit_running ON debit (instalment_id) WHERE ended_on IS NULL;

CREATE TABLE bank_account (
	id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	number VARCHAR NOT NULL,
	currency VARCHAR NOT NULL,
	ledger_account VARCHAR NOT NULL,
	closed_on DATE, shared_account VARCHAR, shared_until DATE,
	CONSTRAINT pk_bank_account PRIMARY KEY (id),
	CONSTRAINT fk_bank_account_ledger_account_account FOREIGN KEY(ledger_account) REFERENCES account (code),
	CONSTRAINT uq_bank_account_number UNIQUE (number)
);

CREATE TABLE bank_import (
	id INTEGER NOT NULL,
	file_name VARCHAR NOT NULL,
	file_hash VARCHAR NOT NULL,
	mapping VARCHAR NOT NULL,
	content BLOB,
	at DATETIME NOT NULL,
	user_id INTEGER NOT NULL,
	imported_at DATETIME,
	undone_at DATETIME,
	new_movements INTEGER NOT NULL,
	known_movements INTEGER NOT NULL,
	warnings VARCHAR NOT NULL, format VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_bank_import PRIMARY KEY (id)
);

CREATE INDEX ix_bank_import_file_hash ON bank_import (file_hash);

CREATE TABLE bank_statement (
	id INTEGER NOT NULL,
	import_id INTEGER NOT NULL,
	account_id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	opening_minor BIGINT,
	closing_minor BIGINT,
	last_day DATE,
	chain_ok BOOLEAN, first_day DATE,
	CONSTRAINT pk_bank_statement PRIMARY KEY (id),
	CONSTRAINT fk_bank_statement_account_id_bank_account FOREIGN KEY(account_id) REFERENCES bank_account (id),
	CONSTRAINT fk_bank_statement_import_id_bank_import FOREIGN KEY(import_id) REFERENCES bank_import (id)
);

CREATE INDEX ix_bank_statement_account_id ON bank_statement (account_id);

CREATE INDEX ix_bank_statement_import_id ON bank_statement (import_id);

CREATE TABLE bank_movement (
	id INTEGER NOT NULL,
	import_id INTEGER NOT NULL,
	account_id INTEGER NOT NULL,
	booked_on DATE NOT NULL,
	amount_minor BIGINT NOT NULL,
	currency VARCHAR NOT NULL,
	reversal BOOLEAN NOT NULL,
	bank_reference VARCHAR NOT NULL,
	bank_key VARCHAR NOT NULL,
	sender_key VARCHAR NOT NULL,
	content_key VARCHAR NOT NULL,
	occurrence INTEGER NOT NULL,
	CONSTRAINT pk_bank_movement PRIMARY KEY (id),
	CONSTRAINT fk_bank_movement_account_id_bank_account FOREIGN KEY(account_id) REFERENCES bank_account (id),
	CONSTRAINT fk_bank_movement_import_id_bank_import FOREIGN KEY(import_id) REFERENCES bank_import (id),
	CONSTRAINT uq_bank_movement_account_id_content_key_bank_key_sender_key_occurrence UNIQUE (account_id, content_key, bank_key, sender_key, occurrence)
);

CREATE INDEX ix_bank_movement_account_day ON bank_movement (account_id, booked_on);

CREATE INDEX ix_bank_movement_import_id ON bank_movement (import_id);

CREATE TABLE bank_line (
	id INTEGER NOT NULL,
	movement_id INTEGER NOT NULL,
	amount_minor BIGINT NOT NULL,
	reference VARCHAR NOT NULL,
	counterparty VARCHAR NOT NULL,
	counter_account VARCHAR NOT NULL,
	end_to_end_id VARCHAR NOT NULL,
	charge BOOLEAN NOT NULL,
	CONSTRAINT pk_bank_line PRIMARY KEY (id),
	CONSTRAINT fk_bank_line_movement_id_bank_movement FOREIGN KEY(movement_id) REFERENCES bank_movement (id)
);

CREATE INDEX ix_bank_line_movement_id ON bank_line (movement_id);

CREATE TABLE line_booking (
	id INTEGER NOT NULL,
	line_id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	amount_minor BIGINT NOT NULL,
	payment_id INTEGER,
	entry_id INTEGER,
	reason VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	user_id INTEGER NOT NULL,
	undone_at DATETIME,
	CONSTRAINT pk_line_booking PRIMARY KEY (id),
	CONSTRAINT fk_line_booking_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_line_booking_line_id_bank_line FOREIGN KEY(line_id) REFERENCES bank_line (id),
	CONSTRAINT fk_line_booking_payment_id_payment FOREIGN KEY(payment_id) REFERENCES payment (id)
);

CREATE INDEX ix_line_booking_line ON line_booking (line_id);

CREATE INDEX ix_line_booking_payment_id ON line_booking (payment_id);

CREATE TABLE account_memory (
	id INTEGER NOT NULL,
	account VARCHAR NOT NULL,
	member_id INTEGER NOT NULL,
	learned_at DATETIME NOT NULL,
	CONSTRAINT pk_account_memory PRIMARY KEY (id),
	CONSTRAINT fk_account_memory_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT uq_account_memory_account_member_id UNIQUE (account, member_id)
);

CREATE TABLE past_import (
	id INTEGER NOT NULL,
	file_name VARCHAR NOT NULL,
	file_hash VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	user_id INTEGER NOT NULL,
	undone_at DATETIME, mapping VARCHAR DEFAULT '{}' NOT NULL, content BLOB, recorded_at DATETIME, payments INTEGER DEFAULT '0' NOT NULL, refused_rows VARCHAR DEFAULT '[]' NOT NULL,
	CONSTRAINT pk_past_import PRIMARY KEY (id)
);

CREATE TABLE past_payment (
	id INTEGER NOT NULL,
	past_import_id INTEGER NOT NULL,
	payment_id INTEGER NOT NULL,
	identity VARCHAR NOT NULL,
	occurrence INTEGER NOT NULL,
	undone_at DATETIME,
	CONSTRAINT pk_past_payment PRIMARY KEY (id),
	CONSTRAINT fk_past_payment_past_import_id_past_import FOREIGN KEY(past_import_id) REFERENCES past_import (id),
	CONSTRAINT fk_past_payment_payment_id_payment FOREIGN KEY(payment_id) REFERENCES payment (id),
	CONSTRAINT uq_past_payment_payment_id UNIQUE (payment_id)
);

CREATE INDEX ix_past_payment_identity ON past_payment (identity);

CREATE INDEX ix_past_payment_past_import_id ON past_payment (past_import_id);

CREATE TABLE fund (
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	kind VARCHAR NOT NULL,
	department_id INTEGER,
	closed_on DATE,
	CONSTRAINT pk_fund PRIMARY KEY (code),
	CONSTRAINT fk_fund_department_id_department FOREIGN KEY(department_id) REFERENCES department (id)
);

CREATE TABLE voucher (
	entry_id INTEGER NOT NULL,
	document VARCHAR NOT NULL,
	file_id INTEGER,
	written_by_id INTEGER NOT NULL,
	written_by VARCHAR NOT NULL,
	CONSTRAINT pk_voucher PRIMARY KEY (entry_id),
	CONSTRAINT fk_voucher_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_voucher_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id)
);

CREATE TABLE closing (
	id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	first_on DATE NOT NULL,
	last_on DATE NOT NULL,
	entries INTEGER NOT NULL,
	digest VARCHAR NOT NULL,
	closed_at DATETIME NOT NULL,
	closed_by_id INTEGER NOT NULL,
	closed_by VARCHAR NOT NULL,
	remarks VARCHAR NOT NULL,
	asked_at DATETIME,
	asked_by_id INTEGER,
	asked_by VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	reopened_at DATETIME,
	reopened_by_id INTEGER,
	reopened_by VARCHAR NOT NULL,
	CONSTRAINT pk_closing PRIMARY KEY (id),
	CONSTRAINT ck_closing_period CHECK (first_on <= last_on),
	CONSTRAINT ck_closing_two_persons CHECK (reopened_at IS NULL OR (reopened_by_id IS NOT NULL AND asked_by_id IS NOT NULL AND reopened_by_id <> asked_by_id AND reason <> ''))
);

CREATE TRIGGER entry_balances BEFORE UPDATE ON entry WHEN NEW.posted AND NOT OLD.posted AND ((SELECT count(*) FROM leg WHERE entry_id = NEW.id) < 2 OR EXISTS (SELECT 1 FROM leg WHERE entry_id = NEW.id GROUP BY currency, fund_code HAVING sum(minor) <> 0)) BEGIN SELECT RAISE(ABORT, 'an entry is posted only when it has two legs or more whose sum is 0'); END;

CREATE TRIGGER entry_in_open_period BEFORE INSERT ON entry WHEN EXISTS (SELECT 1 FROM closing WHERE reopened_at IS NULL AND last_on >= NEW.booked_on) BEGIN SELECT RAISE(ABORT, 'the period is closed'); END;

CREATE TRIGGER entry_stays_open BEFORE UPDATE ON entry WHEN EXISTS (SELECT 1 FROM closing WHERE reopened_at IS NULL AND last_on >= NEW.booked_on) OR EXISTS (SELECT 1 FROM closing WHERE reopened_at IS NULL AND last_on >= OLD.booked_on) BEGIN SELECT RAISE(ABORT, 'the period is closed'); END;

CREATE TRIGGER closing_in_order BEFORE INSERT ON closing WHEN NEW.reopened_at IS NOT NULL OR EXISTS (SELECT 1 FROM closing WHERE reopened_at IS NULL AND last_on >= NEW.last_on) OR EXISTS (SELECT 1 FROM entry WHERE NOT posted AND booked_on <= NEW.last_on) BEGIN SELECT RAISE(ABORT, 'periods are closed one after the other, with every entry posted'); END;

CREATE TRIGGER closing_no_replace BEFORE INSERT ON closing WHEN EXISTS (SELECT 1 FROM closing WHERE id = NEW.id) BEGIN SELECT RAISE(ABORT, 'a closing is never replaced'); END;

CREATE TRIGGER closing_no_update BEFORE UPDATE ON closing WHEN OLD.reopened_at IS NOT NULL OR (NEW.id IS NOT OLD.id OR NEW.name IS NOT OLD.name OR NEW.first_on IS NOT OLD.first_on OR NEW.last_on IS NOT OLD.last_on OR NEW.entries IS NOT OLD.entries OR NEW.digest IS NOT OLD.digest OR NEW.closed_at IS NOT OLD.closed_at OR NEW.closed_by_id IS NOT OLD.closed_by_id OR NEW.closed_by IS NOT OLD.closed_by OR NEW.remarks IS NOT OLD.remarks) OR (NEW.reopened_at IS NOT NULL AND EXISTS (SELECT 1 FROM closing WHERE reopened_at IS NULL AND last_on > OLD.last_on)) BEGIN SELECT RAISE(ABORT, 'a closing changes only by being reopened, the newest first'); END;

CREATE TRIGGER closing_no_delete BEFORE DELETE ON closing WHEN 1 BEGIN SELECT RAISE(ABORT, 'a closing is never removed'); END;

CREATE TRIGGER voucher_no_replace BEFORE INSERT ON voucher WHEN EXISTS (SELECT 1 FROM voucher WHERE entry_id = NEW.entry_id) BEGIN SELECT RAISE(ABORT, 'a voucher is never replaced'); END;

CREATE TRIGGER voucher_no_update BEFORE UPDATE ON voucher WHEN 1 BEGIN SELECT RAISE(ABORT, 'a voucher never changes'); END;

CREATE TRIGGER voucher_no_delete BEFORE DELETE ON voucher WHEN 1 BEGIN SELECT RAISE(ABORT, 'a voucher is never removed'); END;

CREATE TRIGGER account_no_replace BEFORE INSERT ON account WHEN EXISTS (SELECT 1 FROM account WHERE code = NEW.code) BEGIN SELECT RAISE(ABORT, 'this account is there already'); END;

CREATE TRIGGER account_no_update BEFORE UPDATE ON account WHEN (NEW.code IS NOT OLD.code) OR ((NEW.kind IS NOT OLD.kind OR NEW.cash IS NOT OLD.cash) AND EXISTS (SELECT 1 FROM leg WHERE leg.account_code = OLD.code)) OR ((NEW.name IS NOT OLD.name) AND EXISTS (SELECT 1 FROM leg JOIN entry ON entry.id = leg.entry_id WHERE leg.account_code = OLD.code AND entry.booked_on <= (SELECT max(last_on) FROM closing WHERE reopened_at IS NULL))) BEGIN SELECT RAISE(ABORT, 'this account stands in the books'); END;

CREATE TRIGGER account_no_delete BEFORE DELETE ON account WHEN EXISTS (SELECT 1 FROM leg WHERE leg.account_code = OLD.code) BEGIN SELECT RAISE(ABORT, 'this account stands in the books'); END;

CREATE TRIGGER fund_no_replace BEFORE INSERT ON fund WHEN EXISTS (SELECT 1 FROM fund WHERE code = NEW.code) BEGIN SELECT RAISE(ABORT, 'this fund is there already'); END;

CREATE TRIGGER fund_no_update BEFORE UPDATE ON fund WHEN (NEW.code IS NOT OLD.code) OR ((NEW.kind IS NOT OLD.kind OR NEW.department_id IS NOT OLD.department_id) AND EXISTS (SELECT 1 FROM leg WHERE leg.fund_code = OLD.code)) OR ((NEW.name IS NOT OLD.name) AND EXISTS (SELECT 1 FROM leg JOIN entry ON entry.id = leg.entry_id WHERE leg.fund_code = OLD.code AND entry.booked_on <= (SELECT max(last_on) FROM closing WHERE reopened_at IS NULL))) BEGIN SELECT RAISE(ABORT, 'this fund stands in the books'); END;

CREATE TRIGGER fund_no_delete BEFORE DELETE ON fund WHEN EXISTS (SELECT 1 FROM leg WHERE leg.fund_code = OLD.code) BEGIN SELECT RAISE(ABORT, 'this fund stands in the books'); END;

CREATE TABLE dunning_terms (
	id INTEGER NOT NULL,
	levels VARCHAR NOT NULL,
	tolerance_minor BIGINT NOT NULL,
	bank_days INTEGER,
	gap_days INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	recorded_at DATETIME NOT NULL,
	CONSTRAINT pk_dunning_terms PRIMARY KEY (id)
);

CREATE TABLE dunning_text (
	id INTEGER NOT NULL,
	level INTEGER NOT NULL,
	language VARCHAR NOT NULL,
	subject VARCHAR NOT NULL,
	body VARCHAR NOT NULL,
	CONSTRAINT pk_dunning_text PRIMARY KEY (id),
	CONSTRAINT uq_dunning_text_level_language UNIQUE (level, language)
);

CREATE TABLE dunning_override (
	member_id INTEGER NOT NULL,
	extra_days INTEGER NOT NULL,
	language VARCHAR NOT NULL,
	no_fee BOOLEAN NOT NULL,
	CONSTRAINT pk_dunning_override PRIMARY KEY (member_id),
	CONSTRAINT ck_dunning_override_not_negative CHECK (extra_days >= 0),
	CONSTRAINT fk_dunning_override_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE dunning_hold (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	until_on DATE NOT NULL,
	reason VARCHAR NOT NULL,
	set_at DATETIME NOT NULL,
	set_by_id INTEGER NOT NULL,
	set_by VARCHAR NOT NULL,
	lifted_at DATETIME,
	CONSTRAINT pk_dunning_hold PRIMARY KEY (id),
	CONSTRAINT fk_dunning_hold_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_dunning_hold_member_id ON dunning_hold (member_id);

CREATE TABLE dunning_run (
	id INTEGER NOT NULL,
	asked_at DATETIME NOT NULL,
	asked_by_id INTEGER NOT NULL,
	asked_by VARCHAR NOT NULL,
	bank_day DATE,
	ended_at DATETIME,
	notices INTEGER NOT NULL,
	outcome VARCHAR NOT NULL,
	CONSTRAINT pk_dunning_run PRIMARY KEY (id)
);

CREATE TABLE dunning_notice (
	id INTEGER NOT NULL,
	run_id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	level INTEGER NOT NULL,
	language VARCHAR NOT NULL,
	sent_to VARCHAR NOT NULL,
	subject VARCHAR NOT NULL,
	body VARCHAR NOT NULL,
	total_minor BIGINT NOT NULL,
	currency VARCHAR NOT NULL,
	sent_on DATE NOT NULL,
	sent_at DATETIME NOT NULL,
	fee_invoice_id INTEGER, address VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_dunning_notice PRIMARY KEY (id),
	CONSTRAINT fk_dunning_notice_fee_invoice_id_invoice FOREIGN KEY(fee_invoice_id) REFERENCES invoice (id),
	CONSTRAINT fk_dunning_notice_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_dunning_notice_run_id_dunning_run FOREIGN KEY(run_id) REFERENCES dunning_run (id)
);

CREATE INDEX ix_dunning_notice_member_id ON dunning_notice (member_id);

CREATE INDEX ix_dunning_notice_run_id ON dunning_notice (run_id);

CREATE TABLE dunning_item (
	id INTEGER NOT NULL,
	notice_id INTEGER NOT NULL,
	instalment_id INTEGER NOT NULL,
	level INTEGER NOT NULL,
	open_minor BIGINT NOT NULL,
	CONSTRAINT pk_dunning_item PRIMARY KEY (id),
	CONSTRAINT fk_dunning_item_instalment_id_instalment FOREIGN KEY(instalment_id) REFERENCES instalment (id),
	CONSTRAINT fk_dunning_item_notice_id_dunning_notice FOREIGN KEY(notice_id) REFERENCES dunning_notice (id),
	CONSTRAINT uq_dunning_item_instalment_id_level UNIQUE (instalment_id, level)
);

CREATE INDEX ix_dunning_item_notice_id ON dunning_item (notice_id);

CREATE TABLE exclusion_proposal (
	instalment_id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	days_late INTEGER NOT NULL,
	proposed_at DATETIME NOT NULL,
	CONSTRAINT pk_exclusion_proposal PRIMARY KEY (instalment_id),
	CONSTRAINT fk_exclusion_proposal_instalment_id_instalment FOREIGN KEY(instalment_id) REFERENCES instalment (id),
	CONSTRAINT fk_exclusion_proposal_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE membership_class (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	votes BOOLEAN NOT NULL,
	fee_exempt BOOLEAN NOT NULL,
	guest_months INTEGER NOT NULL,
	note VARCHAR NOT NULL,
	CONSTRAINT pk_membership_class PRIMARY KEY (id),
	CONSTRAINT ck_membership_class_months CHECK (guest_months >= 0),
	CONSTRAINT uq_membership_class_code UNIQUE (code)
);

CREATE TABLE membership_rules (
	id INTEGER NOT NULL,
	decision_months INTEGER NOT NULL,
	appeal_days INTEGER NOT NULL,
	notice_months INTEGER NOT NULL,
	change_days INTEGER NOT NULL,
	inside_percent INTEGER NOT NULL,
	open_to_public BOOLEAN NOT NULL, contact_months INTEGER,
	CONSTRAINT pk_membership_rules PRIMARY KEY (id),
	CONSTRAINT ck_membership_rules_one_row CHECK (id = 1)
);

CREATE TABLE saved_mapping (
	id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	mapping VARCHAR NOT NULL,
	CONSTRAINT pk_saved_mapping PRIMARY KEY (id),
	CONSTRAINT uq_saved_mapping_kind_name UNIQUE (kind, name)
);

CREATE TABLE erasure (
	id INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	reason VARCHAR NOT NULL,
	asked_by INTEGER NOT NULL,
	asked_at DATETIME NOT NULL,
	confirmed_by INTEGER,
	done_at DATETIME,
	refused_at DATETIME,
	CONSTRAINT pk_erasure PRIMARY KEY (id),
	CONSTRAINT fk_erasure_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_erasure_user ON erasure (user_id);

CREATE TABLE import_progress (
	run_id INTEGER NOT NULL,
	skip_refused BOOLEAN NOT NULL,
	done INTEGER NOT NULL,
	total INTEGER NOT NULL,
	fault VARCHAR NOT NULL,
	finished BOOLEAN NOT NULL,
	CONSTRAINT pk_import_progress PRIMARY KEY (run_id),
	CONSTRAINT fk_import_progress_run_id_import_run FOREIGN KEY(run_id) REFERENCES import_run (id)
);

CREATE TABLE composition_minimum (
	id INTEGER NOT NULL,
	label VARCHAR NOT NULL,
	category_id INTEGER NOT NULL,
	scope VARCHAR NOT NULL,
	least INTEGER NOT NULL,
	CONSTRAINT pk_composition_minimum PRIMARY KEY (id),
	CONSTRAINT ck_composition_minimum_positive CHECK (least > 0),
	CONSTRAINT fk_composition_minimum_category_id_category FOREIGN KEY(category_id) REFERENCES category (id)
);

CREATE TABLE criterion (
	id INTEGER NOT NULL,
	category_id INTEGER,
	position INTEGER NOT NULL,
	question VARCHAR NOT NULL,
	evidence VARCHAR NOT NULL,
	retired_on DATE,
	CONSTRAINT pk_criterion PRIMARY KEY (id),
	CONSTRAINT fk_criterion_category_id_category FOREIGN KEY(category_id) REFERENCES category (id)
);

CREATE TABLE application (
	id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	category_id INTEGER NOT NULL,
	contact VARCHAR NOT NULL,
	email VARCHAR NOT NULL,
	address VARCHAR NOT NULL,
	country VARCHAR NOT NULL,
	website VARCHAR NOT NULL,
	licence VARCHAR NOT NULL,
	units INTEGER,
	inside_territory BOOLEAN NOT NULL,
	statement VARCHAR NOT NULL,
	received_on DATE NOT NULL,
	answer_on DATE NOT NULL,
	completed_on DATE,
	vote_id INTEGER,
	proposed_on DATE,
	outcome VARCHAR NOT NULL,
	decision VARCHAR NOT NULL,
	decided_on DATE,
	reasons VARCHAR NOT NULL,
	told_on DATE,
	appealed_on DATE,
	appeal_grounds VARCHAR NOT NULL,
	appeal_vote_id INTEGER,
	appeal_outcome VARCHAR NOT NULL,
	appeal_decision VARCHAR NOT NULL,
	appeal_decided_on DATE,
	withdrawn_on DATE,
	member_id INTEGER, appeal_on DATE, street VARCHAR DEFAULT '' NOT NULL, postcode VARCHAR DEFAULT '' NOT NULL, town VARCHAR DEFAULT '' NOT NULL, tax_number VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_application PRIMARY KEY (id),
	CONSTRAINT fk_application_category_id_category FOREIGN KEY(category_id) REFERENCES category (id),
	CONSTRAINT fk_application_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT uq_application_number UNIQUE (number)
);

CREATE TABLE class_assignment (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	class_id INTEGER NOT NULL,
	valid_from DATE NOT NULL,
	until DATE,
	reason VARCHAR NOT NULL,
	document VARCHAR NOT NULL,
	CONSTRAINT pk_class_assignment PRIMARY KEY (id),
	CONSTRAINT fk_class_assignment_class_id_membership_class FOREIGN KEY(class_id) REFERENCES membership_class (id),
	CONSTRAINT fk_class_assignment_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_class_assignment_member ON class_assignment (member_id, valid_from);

CREATE TABLE composition_alert (
	id INTEGER NOT NULL,
	minimum_id INTEGER NOT NULL,
	since DATE NOT NULL,
	found INTEGER NOT NULL,
	cause VARCHAR NOT NULL,
	ended_on DATE,
	CONSTRAINT pk_composition_alert PRIMARY KEY (id),
	CONSTRAINT fk_composition_alert_minimum_id_composition_minimum FOREIGN KEY(minimum_id) REFERENCES composition_minimum (id),
	CONSTRAINT uq_composition_alert_minimum_id_since UNIQUE (minimum_id, since)
);

CREATE TABLE restriction (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	valid_from DATE NOT NULL,
	valid_to DATE,
	reason VARCHAR NOT NULL,
	document VARCHAR NOT NULL,
	lifted_on DATE,
	CONSTRAINT pk_restriction PRIMARY KEY (id),
	CONSTRAINT fk_restriction_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_restriction_member ON restriction (member_id);

CREATE TABLE status_change (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	"before" VARCHAR(32) NOT NULL,
	status VARCHAR(32) NOT NULL,
	valid_from DATE NOT NULL,
	notice_on DATE,
	reason VARCHAR NOT NULL,
	document VARCHAR NOT NULL,
	recorded_at DATETIME NOT NULL,
	recorded_by INTEGER NOT NULL,
	CONSTRAINT pk_status_change PRIMARY KEY (id),
	CONSTRAINT fk_status_change_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_status_change_member ON status_change (member_id, valid_from);

CREATE TABLE succession (
	id INTEGER NOT NULL,
	from_id INTEGER NOT NULL,
	to_id INTEGER NOT NULL,
	"on" DATE NOT NULL,
	reason VARCHAR NOT NULL,
	document VARCHAR NOT NULL,
	CONSTRAINT pk_succession PRIMARY KEY (id),
	CONSTRAINT fk_succession_from_id_member FOREIGN KEY(from_id) REFERENCES member (id),
	CONSTRAINT fk_succession_to_id_member FOREIGN KEY(to_id) REFERENCES member (id),
	CONSTRAINT uq_succession_from_id UNIQUE (from_id)
);

CREATE INDEX ix_succession_to_id ON succession (to_id);

CREATE TABLE application_answer (
	id INTEGER NOT NULL,
	application_id INTEGER NOT NULL,
	criterion_id INTEGER NOT NULL,
	evidence VARCHAR NOT NULL,
	finding VARCHAR(32) NOT NULL,
	reason VARCHAR NOT NULL,
	CONSTRAINT pk_application_answer PRIMARY KEY (id),
	CONSTRAINT fk_application_answer_application_id_application FOREIGN KEY(application_id) REFERENCES application (id),
	CONSTRAINT fk_application_answer_criterion_id_criterion FOREIGN KEY(criterion_id) REFERENCES criterion (id),
	CONSTRAINT uq_application_answer_application_id_criterion_id UNIQUE (application_id, criterion_id)
);

CREATE TABLE licence_renewal (
	licence_id INTEGER NOT NULL,
	renews_id INTEGER NOT NULL,
	CONSTRAINT pk_licence_renewal PRIMARY KEY (licence_id),
	CONSTRAINT fk_licence_renewal_licence_id_licence FOREIGN KEY(licence_id) REFERENCES licence (id),
	CONSTRAINT fk_licence_renewal_renews_id_licence FOREIGN KEY(renews_id) REFERENCES licence (id),
	CONSTRAINT uq_licence_renewal_renews_id UNIQUE (renews_id)
);

CREATE TABLE rule_draft (
	profile_id INTEGER NOT NULL,
	motion_id INTEGER NOT NULL,
	drafted_at DATETIME NOT NULL,
	number VARCHAR NOT NULL,
	CONSTRAINT pk_rule_draft PRIMARY KEY (profile_id),
	CONSTRAINT fk_rule_draft_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT fk_rule_draft_profile_id_rule_profile FOREIGN KEY(profile_id) REFERENCES rule_profile (id),
	CONSTRAINT uq_rule_draft_motion_id UNIQUE (motion_id)
);

CREATE TABLE vote_call (
	vote_id INTEGER NOT NULL,
	earlier_id INTEGER NOT NULL,
	call INTEGER NOT NULL,
	text_hash VARCHAR NOT NULL,
	opens_at DATETIME NOT NULL,
	trouble VARCHAR NOT NULL,
	CONSTRAINT pk_vote_call PRIMARY KEY (vote_id),
	CONSTRAINT fk_vote_call_earlier_id_vote FOREIGN KEY(earlier_id) REFERENCES vote (id),
	CONSTRAINT fk_vote_call_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT uq_vote_call_earlier_id UNIQUE (earlier_id)
);

CREATE TABLE vote_extension (
	id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	closed_at DATETIME NOT NULL,
	closes_at DATETIME NOT NULL,
	reason VARCHAR NOT NULL,
	extended_at DATETIME NOT NULL,
	extended_by VARCHAR NOT NULL,
	CONSTRAINT pk_vote_extension PRIMARY KEY (id),
	CONSTRAINT fk_vote_extension_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE INDEX ix_vote_extension_vote_id ON vote_extension (vote_id);

CREATE TABLE ballot_mandate (
	elector_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	CONSTRAINT pk_ballot_mandate PRIMARY KEY (elector_id),
	CONSTRAINT fk_ballot_mandate_elector_id_elector FOREIGN KEY(elector_id) REFERENCES elector (id),
	CONSTRAINT fk_ballot_mandate_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE INDEX ix_ballot_mandate_vote_id ON ballot_mandate (vote_id);

CREATE TABLE certificate (
	decision_id INTEGER NOT NULL,
	certified_by VARCHAR NOT NULL,
	certified_at DATETIME NOT NULL,
	document VARCHAR NOT NULL,
	document_hash VARCHAR NOT NULL,
	public_key VARCHAR NOT NULL,
	signature VARCHAR NOT NULL,
	CONSTRAINT pk_certificate PRIMARY KEY (decision_id),
	CONSTRAINT fk_certificate_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id)
);

CREATE TABLE annulment (
	decision_id INTEGER NOT NULL,
	annulled_at DATETIME NOT NULL,
	annulled_by VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	effects VARCHAR NOT NULL,
	CONSTRAINT pk_annulment PRIMARY KEY (decision_id),
	CONSTRAINT fk_annulment_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id)
);

CREATE TRIGGER vote_frozen_delete BEFORE DELETE ON vote WHEN OLD.opens_at IS NOT NULL BEGIN SELECT RAISE(ABORT, 'a vote that has opened keeps its rule, text, roll and dates'); END;

CREATE TRIGGER vote_frozen_replace BEFORE INSERT ON vote WHEN EXISTS (SELECT 1 FROM vote WHERE id = NEW.id AND opens_at IS NOT NULL) BEGIN SELECT RAISE(ABORT, 'a vote that has opened keeps its rule, text, roll and dates'); END;

CREATE TRIGGER elector_frozen_insert BEFORE INSERT ON elector WHEN EXISTS (SELECT 1 FROM vote WHERE id = NEW.vote_id AND roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TRIGGER elector_frozen_update BEFORE UPDATE ON elector WHEN EXISTS (SELECT 1 FROM vote WHERE id = OLD.vote_id AND roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TRIGGER elector_frozen_delete BEFORE DELETE ON elector WHEN EXISTS (SELECT 1 FROM vote WHERE id = OLD.vote_id AND roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TRIGGER roll_block_frozen_insert BEFORE INSERT ON roll_block WHEN EXISTS (SELECT 1 FROM vote WHERE id = NEW.vote_id AND roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TRIGGER roll_block_frozen_update BEFORE UPDATE ON roll_block WHEN EXISTS (SELECT 1 FROM vote WHERE id = OLD.vote_id AND roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TRIGGER roll_block_frozen_delete BEFORE DELETE ON roll_block WHEN EXISTS (SELECT 1 FROM vote WHERE id = OLD.vote_id AND roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TRIGGER elector_frozen_replace BEFORE INSERT ON elector WHEN EXISTS (SELECT 1 FROM elector e JOIN vote v ON v.id = e.vote_id WHERE e.id = NEW.id AND v.roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TRIGGER roll_block_frozen_replace BEFORE UPDATE ON roll_block WHEN EXISTS (SELECT 1 FROM vote WHERE id = NEW.vote_id AND roll_frozen) BEGIN SELECT RAISE(ABORT, 'the roll of a vote that has opened never changes'); END;

CREATE TABLE contest (
	vote_id INTEGER NOT NULL,
	asked VARCHAR(32) NOT NULL,
	method VARCHAR(32) NOT NULL,
	seats INTEGER NOT NULL,
	most INTEGER,
	top INTEGER NOT NULL,
	order_rule VARCHAR(32) NOT NULL,
	budget_minor BIGINT NOT NULL,
	body_id INTEGER,
	public_input VARCHAR NOT NULL,
	roll_hash VARCHAR NOT NULL,
	frozen VARCHAR NOT NULL,
	frozen_hash VARCHAR NOT NULL,
	seed VARCHAR NOT NULL,
	tie_order VARCHAR NOT NULL,
	shown_order VARCHAR NOT NULL, follows VARCHAR DEFAULT '' NOT NULL, counted VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_contest PRIMARY KEY (vote_id),
	CONSTRAINT fk_contest_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT fk_contest_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE contest_option (
	id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	number INTEGER,
	label VARCHAR NOT NULL,
	detail VARCHAR NOT NULL,
	sponsor VARCHAR NOT NULL,
	college VARCHAR NOT NULL,
	cost_minor BIGINT NOT NULL,
	user_id INTEGER,
	standing VARCHAR(32) NOT NULL,
	answered_at DATETIME, barred VARCHAR DEFAULT '' NOT NULL, declined_at DATETIME, successor VARCHAR DEFAULT '' NOT NULL, email VARCHAR DEFAULT '' NOT NULL, from_floor BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_contest_option PRIMARY KEY (id),
	CONSTRAINT fk_contest_option_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT fk_contest_option_vote_id_contest FOREIGN KEY(vote_id) REFERENCES contest (vote_id),
	CONSTRAINT uq_contest_option_vote_id_label UNIQUE (vote_id, label),
	CONSTRAINT uq_contest_option_vote_id_user_id UNIQUE (vote_id, user_id)
);

CREATE INDEX ix_contest_option_user_id ON contest_option (user_id);

CREATE TABLE contest_reserve (
	vote_id INTEGER NOT NULL,
	college VARCHAR NOT NULL,
	seats INTEGER NOT NULL,
	CONSTRAINT pk_contest_reserve PRIMARY KEY (vote_id, college),
	CONSTRAINT ck_contest_reserve_seats CHECK (seats > 0),
	CONSTRAINT fk_contest_reserve_vote_id_contest FOREIGN KEY(vote_id) REFERENCES contest (vote_id)
);

CREATE TABLE ballot_box (
	vote_id INTEGER NOT NULL,
	needed INTEGER NOT NULL,
	public_key VARCHAR NOT NULL,
	size INTEGER NOT NULL,
	opened_at DATETIME,
	opened_by VARCHAR NOT NULL,
	invalid INTEGER NOT NULL,
	contents_hash VARCHAR NOT NULL,
	destroyed_at DATETIME,
	CONSTRAINT pk_ballot_box PRIMARY KEY (vote_id),
	CONSTRAINT ck_ballot_box_needed CHECK (needed > 0),
	CONSTRAINT fk_ballot_box_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE key_holder (
	id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	salt VARCHAR NOT NULL,
	public_key VARCHAR NOT NULL,
	ready_at DATETIME,
	share VARCHAR NOT NULL,
	given VARCHAR NOT NULL,
	given_at DATETIME,
	CONSTRAINT pk_key_holder PRIMARY KEY (id),
	CONSTRAINT fk_key_holder_vote_id_ballot_box FOREIGN KEY(vote_id) REFERENCES ballot_box (vote_id),
	CONSTRAINT fk_key_holder_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT uq_key_holder_vote_id_user_id UNIQUE (vote_id, user_id)
);

CREATE INDEX ix_key_holder_user_id ON key_holder (user_id);

CREATE TABLE sealed_ballot (
	elector_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	sealed BLOB NOT NULL,
	CONSTRAINT pk_sealed_ballot PRIMARY KEY (elector_id),
	CONSTRAINT fk_sealed_ballot_elector_id_ballot_receipt FOREIGN KEY(elector_id) REFERENCES ballot_receipt (elector_id),
	CONSTRAINT fk_sealed_ballot_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE INDEX ix_sealed_ballot_vote_id ON sealed_ballot (vote_id);

CREATE TABLE opened_ballot (
	vote_id INTEGER NOT NULL,
	position INTEGER NOT NULL,
	content VARCHAR NOT NULL,
	CONSTRAINT pk_opened_ballot PRIMARY KEY (vote_id, position),
	CONSTRAINT fk_opened_ballot_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TRIGGER opened_ballot_kept_update BEFORE UPDATE ON opened_ballot BEGIN SELECT RAISE(ABORT, 'the opened ballots of a secret vote never change'); END;

CREATE TRIGGER opened_ballot_kept_delete BEFORE DELETE ON opened_ballot BEGIN SELECT RAISE(ABORT, 'the opened ballots of a secret vote never change'); END;

CREATE TABLE proxy (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	holder_id INTEGER NOT NULL,
	holder_name VARCHAR NOT NULL,
	vote_id INTEGER,
	meeting_id INTEGER,
	document VARCHAR NOT NULL,
	granted_at DATETIME NOT NULL,
	granted_by VARCHAR NOT NULL,
	accepted_at DATETIME,
	declined_at DATETIME,
	revoked_at DATETIME,
	CONSTRAINT pk_proxy PRIMARY KEY (id),
	CONSTRAINT ck_proxy_scope CHECK ((vote_id IS NULL) <> (meeting_id IS NULL)),
	CONSTRAINT fk_proxy_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_proxy_holder_id_user FOREIGN KEY(holder_id) REFERENCES user (id),
	CONSTRAINT fk_proxy_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE INDEX ix_proxy_member ON proxy (member_id);

CREATE INDEX ix_proxy_holder ON proxy (holder_id);

CREATE INDEX ix_proxy_vote ON proxy (vote_id);

CREATE INDEX ix_proxy_meeting ON proxy (meeting_id);

CREATE TABLE interest (
	id INTEGER NOT NULL,
	member_id INTEGER,
	user_id INTEGER,
	kind VARCHAR(32) NOT NULL,
	counterparty VARCHAR(32) NOT NULL,
	with_member_id INTEGER,
	with_department_id INTEGER,
	code VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	note VARCHAR NOT NULL,
	since DATE NOT NULL,
	until DATE,
	declared_at DATETIME NOT NULL,
	declared_by VARCHAR NOT NULL,
	ended_at DATETIME, accepted_at DATETIME,
	CONSTRAINT pk_interest PRIMARY KEY (id),
	CONSTRAINT ck_interest_whose CHECK ((member_id IS NULL) <> (user_id IS NULL)),
	CONSTRAINT ck_interest_period CHECK (until IS NULL OR until >= "since"),
	CONSTRAINT fk_interest_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_interest_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT fk_interest_with_member_id_member FOREIGN KEY(with_member_id) REFERENCES member (id),
	CONSTRAINT fk_interest_with_department_id_department FOREIGN KEY(with_department_id) REFERENCES department (id)
);

CREATE INDEX ix_interest_member ON interest (member_id);

CREATE INDEX ix_interest_user ON interest (user_id);

CREATE INDEX ix_interest_code ON interest (code);

CREATE TABLE interest_confirmation (
	user_id INTEGER NOT NULL,
	confirmed_at DATETIME NOT NULL,
	valid_until DATETIME NOT NULL,
	CONSTRAINT pk_interest_confirmation PRIMARY KEY (user_id),
	CONSTRAINT fk_interest_confirmation_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE TABLE interest_duty (
	id INTEGER NOT NULL,
	asked_at DATETIME NOT NULL,
	CONSTRAINT pk_interest_duty PRIMARY KEY (id),
	CONSTRAINT ck_interest_duty_one CHECK (id = 1)
);

CREATE TABLE recusal_contest (
	vote_id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	label VARCHAR NOT NULL,
	ground VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	contested_at DATETIME NOT NULL,
	contested_by VARCHAR NOT NULL,
	lifted BOOLEAN,
	ruling VARCHAR NOT NULL,
	ruled_at DATETIME,
	ruled_by VARCHAR NOT NULL,
	CONSTRAINT pk_recusal_contest PRIMARY KEY (vote_id, code),
	CONSTRAINT fk_recusal_contest_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE text_version (
	id INTEGER NOT NULL,
	motion_id INTEGER NOT NULL,
	number INTEGER NOT NULL,
	text VARCHAR NOT NULL,
	text_hash VARCHAR NOT NULL,
	made_at DATETIME NOT NULL,
	made_by VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	CONSTRAINT pk_text_version PRIMARY KEY (id),
	CONSTRAINT fk_text_version_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT uq_text_version_motion_id_number UNIQUE (motion_id, number)
);

CREATE TABLE discussion (
	motion_id INTEGER NOT NULL,
	closes_at DATETIME,
	grace_days INTEGER NOT NULL, grace_at DATETIME,
	CONSTRAINT pk_discussion PRIMARY KEY (motion_id),
	CONSTRAINT ck_discussion_grace_days CHECK (grace_days >= 0),
	CONSTRAINT fk_discussion_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id)
);

CREATE TABLE comment (
	id INTEGER NOT NULL,
	motion_id INTEGER NOT NULL,
	parent_id INTEGER,
	version INTEGER NOT NULL,
	clause_key VARCHAR NOT NULL,
	clause_hash VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	user_id INTEGER NOT NULL,
	author VARCHAR NOT NULL,
	organisation VARCHAR NOT NULL,
	written_at DATETIME NOT NULL,
	edited_at DATETIME,
	late BOOLEAN NOT NULL,
	disposition VARCHAR(32),
	reason VARCHAR NOT NULL,
	disposed_by VARCHAR NOT NULL,
	disposed_at DATETIME,
	CONSTRAINT pk_comment PRIMARY KEY (id),
	CONSTRAINT fk_comment_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT fk_comment_parent_id_comment FOREIGN KEY(parent_id) REFERENCES comment (id),
	CONSTRAINT fk_comment_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_comment_motion ON comment (motion_id, id);

CREATE INDEX ix_comment_parent ON comment (parent_id);

CREATE INDEX ix_comment_user_id ON comment (user_id);

CREATE TABLE comment_wording (
	id INTEGER NOT NULL,
	comment_id INTEGER NOT NULL,
	text VARCHAR NOT NULL,
	written_at DATETIME NOT NULL,
	CONSTRAINT pk_comment_wording PRIMARY KEY (id),
	CONSTRAINT fk_comment_wording_comment_id_comment FOREIGN KEY(comment_id) REFERENCES comment (id)
);

CREATE INDEX ix_comment_wording_comment_id ON comment_wording (comment_id);

CREATE TABLE amendment (
	id INTEGER NOT NULL,
	motion_id INTEGER NOT NULL,
	version INTEGER NOT NULL,
	clause_key VARCHAR NOT NULL,
	old_hash VARCHAR NOT NULL,
	old_text VARCHAR NOT NULL,
	new_text VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	distance INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	author VARCHAR NOT NULL,
	organisation VARCHAR NOT NULL,
	proposed_at DATETIME NOT NULL,
	state VARCHAR(32) NOT NULL,
	vote_id INTEGER,
	outcome VARCHAR NOT NULL,
	settled_at DATETIME,
	settled_by VARCHAR NOT NULL, number INTEGER DEFAULT '0' NOT NULL,
	CONSTRAINT pk_amendment PRIMARY KEY (id),
	CONSTRAINT ck_amendment_distance CHECK (distance >= 0),
	CONSTRAINT fk_amendment_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT fk_amendment_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT fk_amendment_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT uq_amendment_vote_id UNIQUE (vote_id)
);

CREATE INDEX ix_amendment_motion ON amendment (motion_id, id);

CREATE INDEX ix_amendment_user_id ON amendment (user_id);

CREATE TABLE ballot_reason (
	elector_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	receipt VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	written_at DATETIME NOT NULL,
	CONSTRAINT pk_ballot_reason PRIMARY KEY (elector_id),
	CONSTRAINT fk_ballot_reason_elector_id_elector FOREIGN KEY(elector_id) REFERENCES elector (id),
	CONSTRAINT fk_ballot_reason_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE INDEX ix_ballot_reason_vote_id ON ballot_reason (vote_id);

CREATE TABLE register_act (
	id INTEGER NOT NULL,
	decision_id INTEGER NOT NULL,
	kind VARCHAR(32) NOT NULL,
	by_id INTEGER,
	effective_on DATE NOT NULL,
	ends_on DATE,
	ends_id INTEGER,
	reason VARCHAR NOT NULL,
	recorded_at DATETIME NOT NULL,
	recorded_by VARCHAR NOT NULL,
	CONSTRAINT pk_register_act PRIMARY KEY (id),
	CONSTRAINT ck_register_act_ends CHECK ((kind = 'ended') = (ends_id IS NOT NULL)),
	CONSTRAINT ck_register_act_by CHECK ((kind IN ('superseded', 'rescinded')) = (by_id IS NOT NULL)),
	CONSTRAINT fk_register_act_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id),
	CONSTRAINT fk_register_act_by_id_decision FOREIGN KEY(by_id) REFERENCES decision (id),
	CONSTRAINT fk_register_act_ends_id_register_act FOREIGN KEY(ends_id) REFERENCES register_act (id),
	CONSTRAINT uq_register_act_ends_id UNIQUE (ends_id)
);

CREATE INDEX ix_register_act_decision_id ON register_act (decision_id);

CREATE INDEX ix_register_act_by_id ON register_act (by_id);

CREATE TABLE vote_reminder (
	vote_id INTEGER NOT NULL,
	stage VARCHAR(32) NOT NULL,
	about DATETIME NOT NULL,
	sent_at DATETIME NOT NULL,
	CONSTRAINT pk_vote_reminder PRIMARY KEY (vote_id, stage, about),
	CONSTRAINT fk_vote_reminder_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE calendar_feed (
	user_id INTEGER NOT NULL,
	version INTEGER NOT NULL,
	active BOOLEAN NOT NULL,
	changed_at DATETIME NOT NULL,
	CONSTRAINT pk_calendar_feed PRIMARY KEY (user_id),
	CONSTRAINT fk_calendar_feed_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE TABLE search_document (
	id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	source_id INTEGER NOT NULL,
	vote_id INTEGER,
	meeting_id INTEGER,
	title VARCHAR NOT NULL,
	body VARCHAR NOT NULL,
	CONSTRAINT pk_search_document PRIMARY KEY (id),
	CONSTRAINT uq_search_document_kind_source_id UNIQUE (kind, source_id)
);

CREATE VIRTUAL TABLE search_index USING fts5(title, body, tokenize='unicode61 remove_diacritics 2', prefix='2 3');

CREATE TABLE search_index_pending (document_id INTEGER PRIMARY KEY);

CREATE TRIGGER search_document_added AFTER INSERT ON search_document BEGIN INSERT INTO search_index_pending VALUES (NEW.id) ON CONFLICT DO NOTHING; END;

CREATE TRIGGER search_document_changed AFTER UPDATE OF title, body ON search_document BEGIN INSERT INTO search_index_pending VALUES (NEW.id) ON CONFLICT DO NOTHING; END;

CREATE TRIGGER search_document_removed AFTER DELETE ON search_document BEGIN INSERT INTO search_index_pending VALUES (OLD.id) ON CONFLICT DO NOTHING; END;

CREATE TRIGGER search_vote_added AFTER INSERT ON vote  BEGIN 
    INSERT INTO search_document (kind, source_id, vote_id, title, body)
        SELECT 'vote', NEW.id, NEW.id, motion.title, '' FROM motion WHERE motion.id = NEW.motion_id;
    INSERT INTO search_document (kind, source_id, vote_id, title, body)
        SELECT 'papers', NEW.id, NEW.id, motion.title, CASE WHEN NEW.text = '' THEN motion.text ELSE NEW.text END
        FROM motion WHERE motion.id = NEW.motion_id;
 END;

CREATE TRIGGER search_vote_removed AFTER DELETE ON vote  BEGIN DELETE FROM search_document WHERE kind IN ('vote', 'papers') AND source_id = OLD.id; END;

CREATE TRIGGER search_item_added AFTER INSERT ON agenda_item  BEGIN 
    INSERT INTO search_document (kind, source_id, vote_id, meeting_id, title, body)
        VALUES ('item', NEW.id, NEW.vote_id, NEW.meeting_id, NEW.title, NEW.purpose);
    INSERT INTO search_document (kind, source_id, vote_id, meeting_id, title, body)
        VALUES ('minute', NEW.id, NEW.vote_id, NEW.meeting_id, NEW.title, NEW.minute);
 END;

CREATE TRIGGER search_item_changed AFTER UPDATE OF title, purpose, minute, vote_id, meeting_id ON agenda_item  BEGIN 
    UPDATE search_document SET title = NEW.title, vote_id = NEW.vote_id, meeting_id = NEW.meeting_id,
        body = CASE WHEN kind = 'item' THEN NEW.purpose ELSE NEW.minute END
        WHERE kind IN ('item', 'minute') AND source_id = NEW.id;
 END;

CREATE TRIGGER search_item_removed AFTER DELETE ON agenda_item  BEGIN DELETE FROM search_document WHERE kind IN ('item', 'minute') AND source_id = OLD.id; END;

CREATE TABLE stage_change (
	id INTEGER NOT NULL,
	stage VARCHAR(32) NOT NULL,
	valid_from DATE NOT NULL,
	document VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	obstacle VARCHAR NOT NULL,
	owner VARCHAR NOT NULL,
	decide_by DATE,
	recorded_at DATETIME NOT NULL,
	CONSTRAINT pk_stage_change PRIMARY KEY (id),
	CONSTRAINT ck_stage_change_ck_stage_change_obstacle CHECK (stage NOT IN ('blocked', 'relaunching') OR (obstacle <> '' AND owner <> '' AND decide_by IS NOT NULL))
);

CREATE TRIGGER stage_change_no_update BEFORE UPDATE ON stage_change BEGIN SELECT RAISE(ABORT, 'A stage once recorded stays on record.'); END;

CREATE TRIGGER stage_change_no_delete BEFORE DELETE ON stage_change BEGIN SELECT RAISE(ABORT, 'A stage once recorded stays on record.'); END;

CREATE INDEX ix_elector_recused ON elector (vote_id) WHERE recused IS 1;

CREATE TABLE dunning_letter (
	notice_id INTEGER NOT NULL,
	posted_on DATE NOT NULL,
	posted_by_id INTEGER NOT NULL,
	posted_by VARCHAR NOT NULL,
	CONSTRAINT pk_dunning_letter PRIMARY KEY (notice_id),
	CONSTRAINT fk_dunning_letter_notice_id_dunning_notice FOREIGN KEY(notice_id) REFERENCES dunning_notice (id)
);

CREATE TABLE dues_request (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	kind VARCHAR(32) NOT NULL,
	parts INTEGER NOT NULL,
	percent INTEGER NOT NULL,
	valid_from DATE NOT NULL,
	valid_to DATE NOT NULL,
	reason VARCHAR NOT NULL,
	asked_by_id INTEGER NOT NULL,
	asked_by VARCHAR NOT NULL,
	asked_at DATETIME NOT NULL,
	relief_id INTEGER,
	closed_at DATETIME,
	closed_by VARCHAR NOT NULL,
	remark VARCHAR NOT NULL,
	CONSTRAINT pk_dues_request PRIMARY KEY (id),
	CONSTRAINT fk_dues_request_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_dues_request_relief_id_relief FOREIGN KEY(relief_id) REFERENCES relief (id),
	CONSTRAINT uq_dues_request_relief_id UNIQUE (relief_id)
);

CREATE INDEX ix_dues_request_member ON dues_request (member_id);

CREATE TABLE invoice_plan (
	relief_id INTEGER NOT NULL,
	invoice_id INTEGER NOT NULL,
	parts VARCHAR NOT NULL,
	CONSTRAINT pk_invoice_plan PRIMARY KEY (relief_id),
	CONSTRAINT fk_invoice_plan_relief_id_relief FOREIGN KEY(relief_id) REFERENCES relief (id),
	CONSTRAINT fk_invoice_plan_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE INDEX ix_invoice_plan_invoice_id ON invoice_plan (invoice_id);

CREATE TABLE early_offer (
	id INTEGER NOT NULL,
	invoice_id INTEGER NOT NULL,
	until_on DATE NOT NULL,
	minor BIGINT NOT NULL,
	CONSTRAINT pk_early_offer PRIMARY KEY (id),
	CONSTRAINT fk_early_offer_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id),
	CONSTRAINT uq_early_offer_invoice_id_until_on UNIQUE (invoice_id, until_on),
	CONSTRAINT ck_early_offer_positive CHECK (minor > 0)
);

CREATE TABLE early_discount (
	payment_id INTEGER NOT NULL,
	offer_id INTEGER NOT NULL,
	CONSTRAINT pk_early_discount PRIMARY KEY (payment_id),
	CONSTRAINT fk_early_discount_payment_id_payment FOREIGN KEY(payment_id) REFERENCES payment (id),
	CONSTRAINT fk_early_discount_offer_id_early_offer FOREIGN KEY(offer_id) REFERENCES early_offer (id)
);

CREATE INDEX ix_early_discount_offer_id ON early_discount (offer_id);

CREATE TABLE invoice_sending (
	id INTEGER NOT NULL,
	invoice_id INTEGER NOT NULL,
	sent_to VARCHAR NOT NULL,
	sent_at DATETIME NOT NULL,
	sent_by VARCHAR NOT NULL, by_post BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_invoice_sending PRIMARY KEY (id),
	CONSTRAINT fk_invoice_sending_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE INDEX ix_invoice_sending_invoice_id ON invoice_sending (invoice_id);

CREATE TABLE promise (
	id INTEGER NOT NULL,
	department_id INTEGER NOT NULL,
	fund_code VARCHAR NOT NULL,
	what VARCHAR NOT NULL,
	document VARCHAR NOT NULL,
	amount_minor BIGINT NOT NULL,
	currency VARCHAR NOT NULL,
	promised_on DATE NOT NULL,
	delivered_on DATE,
	proof VARCHAR NOT NULL,
	CONSTRAINT pk_promise PRIMARY KEY (id),
	CONSTRAINT fk_promise_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT fk_promise_fund_code_fund FOREIGN KEY(fund_code) REFERENCES fund (code),
	CONSTRAINT ck_promise_not_negative CHECK (amount_minor >= 0)
);

CREATE INDEX ix_promise_department_id ON promise (department_id);

CREATE TRIGGER search_vote_frozen AFTER UPDATE OF text ON vote WHEN (NEW.text <> '') BEGIN UPDATE search_document SET body = 
    COALESCE((SELECT CASE WHEN vote.text = '' THEN motion.text ELSE vote.text END
              FROM vote JOIN motion ON motion.id = vote.motion_id WHERE vote.id = search_document.source_id), '')
    || COALESCE((SELECT char(10) || group_concat(trim(label || ' ' || detail), char(10)) FROM contest_option
                 WHERE vote_id = search_document.source_id AND standing = 'accepted' AND barred = ''), '')
 WHERE kind = 'papers' AND source_id = NEW.id; END;

CREATE TRIGGER search_option_added AFTER INSERT ON contest_option  BEGIN UPDATE search_document SET body = 
    COALESCE((SELECT CASE WHEN vote.text = '' THEN motion.text ELSE vote.text END
              FROM vote JOIN motion ON motion.id = vote.motion_id WHERE vote.id = search_document.source_id), '')
    || COALESCE((SELECT char(10) || group_concat(trim(label || ' ' || detail), char(10)) FROM contest_option
                 WHERE vote_id = search_document.source_id AND standing = 'accepted' AND barred = ''), '')
 WHERE kind = 'papers' AND source_id = NEW.vote_id; END;

CREATE TRIGGER search_option_changed AFTER UPDATE OF label, detail, standing, barred ON contest_option  BEGIN UPDATE search_document SET body = 
    COALESCE((SELECT CASE WHEN vote.text = '' THEN motion.text ELSE vote.text END
              FROM vote JOIN motion ON motion.id = vote.motion_id WHERE vote.id = search_document.source_id), '')
    || COALESCE((SELECT char(10) || group_concat(trim(label || ' ' || detail), char(10)) FROM contest_option
                 WHERE vote_id = search_document.source_id AND standing = 'accepted' AND barred = ''), '')
 WHERE kind = 'papers' AND source_id = NEW.vote_id; END;

CREATE TRIGGER search_option_removed AFTER DELETE ON contest_option  BEGIN UPDATE search_document SET body = 
    COALESCE((SELECT CASE WHEN vote.text = '' THEN motion.text ELSE vote.text END
              FROM vote JOIN motion ON motion.id = vote.motion_id WHERE vote.id = search_document.source_id), '')
    || COALESCE((SELECT char(10) || group_concat(trim(label || ' ' || detail), char(10)) FROM contest_option
                 WHERE vote_id = search_document.source_id AND standing = 'accepted' AND barred = ''), '')
 WHERE kind = 'papers' AND source_id = OLD.vote_id; END;

CREATE TRIGGER search_motion_changed AFTER UPDATE OF title, text ON motion  BEGIN 
    UPDATE search_document SET title = NEW.title
        WHERE kind IN ('vote', 'papers') AND source_id IN (SELECT id FROM vote WHERE motion_id = NEW.id);
 UPDATE search_document SET body = 
    COALESCE((SELECT CASE WHEN vote.text = '' THEN motion.text ELSE vote.text END
              FROM vote JOIN motion ON motion.id = vote.motion_id WHERE vote.id = search_document.source_id), '')
    || COALESCE((SELECT char(10) || group_concat(trim(label || ' ' || detail), char(10)) FROM contest_option
                 WHERE vote_id = search_document.source_id AND standing = 'accepted' AND barred = ''), '')
 WHERE kind = 'papers' AND source_id IN (SELECT id FROM vote WHERE motion_id = NEW.id AND opens_at IS NULL); END;

CREATE TABLE recount (
	decision_id INTEGER NOT NULL,
	result VARCHAR NOT NULL,
	counted_at DATETIME NOT NULL,
	confirmed_at DATETIME,
	confirmed_by VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	CONSTRAINT pk_recount PRIMARY KEY (decision_id),
	CONSTRAINT fk_recount_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id)
);

CREATE TABLE rescue (
	id INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	reason VARCHAR NOT NULL,
	asked_by INTEGER NOT NULL,
	asked_at DATETIME NOT NULL,
	confirmed_by INTEGER,
	due_at DATETIME,
	done_at DATETIME,
	refused_at DATETIME,
	CONSTRAINT pk_rescue PRIMARY KEY (id),
	CONSTRAINT fk_rescue_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_rescue_user ON rescue (user_id);

CREATE TABLE "user" (
	id INTEGER NOT NULL,
	email VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	password_hash VARCHAR,
	totp_secret VARCHAR,
	totp_last_step INTEGER NOT NULL,
	locale VARCHAR NOT NULL,
	theme VARCHAR NOT NULL,
	active BOOLEAN NOT NULL,
	created_at DATETIME NOT NULL, asked_name VARCHAR DEFAULT '' NOT NULL, phone VARCHAR DEFAULT '' NOT NULL, loss_reported_at DATETIME,
	CONSTRAINT pk_user PRIMARY KEY (id)
);

CREATE UNIQUE INDEX ix_user_email ON user (email, name);

CREATE TABLE contact (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	run_id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	email VARCHAR NOT NULL,
	phone VARCHAR NOT NULL,
	role VARCHAR(32),
	CONSTRAINT pk_contact PRIMARY KEY (id),
	CONSTRAINT fk_contact_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_contact_run_id_import_run FOREIGN KEY(run_id) REFERENCES import_run (id)
);

CREATE INDEX ix_contact_member_id ON contact (member_id);

CREATE INDEX ix_contact_run_id ON contact (run_id);

CREATE TABLE movement (
	id INTEGER NOT NULL,
	attendance_id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	here BOOLEAN NOT NULL,
	CONSTRAINT pk_movement PRIMARY KEY (id),
	CONSTRAINT fk_movement_attendance_id_attendance FOREIGN KEY(attendance_id) REFERENCES attendance (id)
);

CREATE INDEX ix_movement_attendance_id ON movement (attendance_id);

CREATE TABLE minute_version (
	id INTEGER NOT NULL,
	item_id INTEGER NOT NULL,
	text VARCHAR NOT NULL,
	"by" VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	CONSTRAINT pk_minute_version PRIMARY KEY (id),
	CONSTRAINT fk_minute_version_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id)
);

CREATE INDEX ix_minute_version_item_id ON minute_version (item_id);

CREATE TABLE "correction" (
	id INTEGER NOT NULL,
	meeting_id INTEGER NOT NULL,
	item_id INTEGER,
	"by" VARCHAR NOT NULL,
	member_id INTEGER,
	text VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	accepted BOOLEAN,
	answer VARCHAR NOT NULL,
	answered_by VARCHAR NOT NULL,
	answered_at DATETIME,
	text_before VARCHAR NOT NULL,
	text_after VARCHAR NOT NULL,
	user_id INTEGER, role VARCHAR DEFAULT '' NOT NULL, addendum BOOLEAN DEFAULT 0 NOT NULL, of_document BOOLEAN DEFAULT 0 NOT NULL, revision INTEGER,
	CONSTRAINT pk_correction PRIMARY KEY (id),
	CONSTRAINT fk_correction_meeting_id_meeting FOREIGN KEY(meeting_id) REFERENCES meeting (id),
	CONSTRAINT fk_correction_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_correction_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id),
	CONSTRAINT fk_correction_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_correction_meeting_id ON correction (meeting_id);

CREATE TABLE objection (
	id INTEGER NOT NULL,
	item_id INTEGER NOT NULL,
	user_id INTEGER,
	"by" VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	CONSTRAINT pk_objection PRIMARY KEY (id),
	CONSTRAINT fk_objection_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id),
	CONSTRAINT fk_objection_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_objection_item_id ON objection (item_id);

CREATE TABLE "attendance" (
	id INTEGER NOT NULL,
	meeting_id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	organisation VARCHAR NOT NULL,
	member_id INTEGER,
	presence VARCHAR(32) NOT NULL,
	duty VARCHAR(32),
	seat_id INTEGER,
	user_id INTEGER,
	by_post BOOLEAN DEFAULT 0 NOT NULL,
	answer VARCHAR(32),
	answered_at DATETIME,
	instead_of INTEGER, voting_seat_id INTEGER,
	CONSTRAINT pk_attendance PRIMARY KEY (id),
	CONSTRAINT uq_attendance_meeting_id_name_organisation UNIQUE (meeting_id, name, organisation),
	CONSTRAINT fk_attendance_meeting_id_meeting FOREIGN KEY(meeting_id) REFERENCES meeting (id),
	CONSTRAINT fk_attendance_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT fk_attendance_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_attendance_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id),
	CONSTRAINT fk_attendance_instead_of_attendance FOREIGN KEY(instead_of) REFERENCES attendance (id)
);

CREATE TABLE item_proposal (
	id INTEGER NOT NULL,
	body_id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	purpose VARCHAR NOT NULL,
	"by" VARCHAR NOT NULL,
	user_id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	item_id INTEGER,
	answer VARCHAR NOT NULL,
	answered_at DATETIME, demands BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_item_proposal PRIMARY KEY (id),
	CONSTRAINT fk_item_proposal_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT fk_item_proposal_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT fk_item_proposal_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id)
);

CREATE INDEX ix_item_proposal_body_id ON item_proposal (body_id);

CREATE TABLE in_room (
	elector_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	block INTEGER NOT NULL, proxy_id INTEGER, without_paper BOOLEAN DEFAULT 0 NOT NULL, user_id INTEGER,
	CONSTRAINT pk_in_room PRIMARY KEY (elector_id),
	CONSTRAINT fk_in_room_elector_id_elector FOREIGN KEY(elector_id) REFERENCES elector (id),
	CONSTRAINT fk_in_room_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE INDEX ix_in_room_vote_id ON in_room (vote_id);

CREATE TABLE hand_count (
	vote_id INTEGER NOT NULL,
	yes INTEGER NOT NULL,
	no INTEGER NOT NULL,
	abstain INTEGER NOT NULL,
	CONSTRAINT pk_hand_count PRIMARY KEY (vote_id),
	CONSTRAINT fk_hand_count_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE paper (
	id INTEGER NOT NULL,
	on_kind VARCHAR NOT NULL,
	on_id INTEGER NOT NULL,
	earlier_id INTEGER,
	title VARCHAR NOT NULL,
	file_id INTEGER,
	name VARCHAR NOT NULL,
	media_type VARCHAR NOT NULL,
	size INTEGER NOT NULL,
	sha256 VARCHAR NOT NULL,
	"by" VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	taken_at DATETIME,
	taken_by VARCHAR NOT NULL,
	taken_why VARCHAR NOT NULL,
	CONSTRAINT pk_paper PRIMARY KEY (id),
	CONSTRAINT fk_paper_earlier_id_paper FOREIGN KEY(earlier_id) REFERENCES paper (id),
	CONSTRAINT fk_paper_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id),
	CONSTRAINT uq_paper_earlier_id UNIQUE (earlier_id)
);

CREATE INDEX ix_paper_place ON paper (on_kind, on_id);

CREATE TABLE "meeting" (
	id INTEGER NOT NULL,
	body_id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	place VARCHAR NOT NULL,
	mode VARCHAR(32) NOT NULL,
	starts_at DATETIME NOT NULL,
	ends_at DATETIME NOT NULL,
	created_at DATETIME NOT NULL,
	called_at DATETIME,
	called_by VARCHAR NOT NULL,
	short_notice VARCHAR NOT NULL,
	cancelled_at DATETIME,
	cancel_reason VARCHAR NOT NULL,
	minutes_state VARCHAR(32) NOT NULL,
	circulated_at DATETIME,
	corrections_until DATE,
	approved_at DATETIME,
	approved_by VARCHAR NOT NULL,
	minutes_hash VARCHAR NOT NULL,
	ended_at DATETIME,
	changes INTEGER DEFAULT '0' NOT NULL,
	statement VARCHAR DEFAULT ('') NOT NULL,
	statement_read_at DATETIME,
	moves INTEGER DEFAULT '0' NOT NULL,
	approved_in_id INTEGER, signed_by VARCHAR DEFAULT '' NOT NULL, signed_at DATETIME, recorded BOOLEAN DEFAULT 0 NOT NULL, minuted_place VARCHAR, late_notices INTEGER DEFAULT '0' NOT NULL, dial_in VARCHAR DEFAULT '' NOT NULL, notice_days INTEGER, unreached VARCHAR DEFAULT '' NOT NULL, second_call_after INTEGER, second_call_at DATETIME, current_item_id INTEGER, sealed_facts VARCHAR, competition_confirmed_by VARCHAR, writer_id INTEGER, writer_signed_at DATETIME, corrected_title VARCHAR, title_corrected_on DATE, opened_at DATETIME, times_corrected_on DATE, same_day_moves INTEGER DEFAULT '0' NOT NULL, other_text VARCHAR, has_document BOOLEAN DEFAULT 0 NOT NULL, revision INTEGER DEFAULT '0' NOT NULL, revised_at DATETIME, revisers VARCHAR DEFAULT '[]' NOT NULL, corrected_for_id INTEGER, posted_on DATE, posted_how VARCHAR DEFAULT '' NOT NULL, posted_with_votes BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_meeting PRIMARY KEY (id),
	CONSTRAINT fk_meeting_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT ck_meeting_period CHECK (ends_at > starts_at),
	CONSTRAINT fk_meeting_approved_in_id_meeting FOREIGN KEY(approved_in_id) REFERENCES meeting (id)
);

CREATE INDEX ix_meeting_starts_at ON meeting (starts_at);

CREATE INDEX ix_meeting_body ON meeting (body_id, starts_at);

CREATE TRIGGER search_paper_added AFTER INSERT ON paper WHEN (NEW.on_kind = 'agenda_item') BEGIN 
    DELETE FROM search_document WHERE kind = 'paper' AND source_id = NEW.earlier_id;
    INSERT INTO search_document (kind, source_id, vote_id, meeting_id, title, body) SELECT 'paper', NEW.id, vote_id, meeting_id, NEW.title, NEW.name FROM agenda_item WHERE id = NEW.on_id;
 END;

CREATE TRIGGER search_paper_taken AFTER UPDATE OF taken_at ON paper  BEGIN DELETE FROM search_document WHERE kind = 'paper' AND source_id = NEW.id; END;

CREATE TRIGGER search_paper_removed AFTER DELETE ON paper  BEGIN DELETE FROM search_document WHERE kind = 'paper' AND source_id = OLD.id; END;

CREATE TRIGGER search_paper_hidden AFTER UPDATE OF vote_id ON agenda_item  BEGIN 
    UPDATE search_document SET vote_id = NEW.vote_id WHERE kind = 'paper'
        AND source_id IN (SELECT id FROM paper WHERE on_kind = 'agenda_item' AND on_id = NEW.id);
 END;

CREATE TABLE instrument (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	title VARCHAR NOT NULL,
	level VARCHAR NOT NULL,
	link VARCHAR NOT NULL,
	CONSTRAINT pk_instrument PRIMARY KEY (id),
	CONSTRAINT uq_instrument_code UNIQUE (code)
);

CREATE TABLE source_change (
	id INTEGER NOT NULL,
	instrument_id INTEGER NOT NULL,
	article VARCHAR NOT NULL,
	from_on DATE NOT NULL,
	note VARCHAR NOT NULL,
	binds VARCHAR NOT NULL,
	recorded_at DATETIME NOT NULL,
	recorded_by VARCHAR NOT NULL,
	CONSTRAINT pk_source_change PRIMARY KEY (id),
	CONSTRAINT fk_source_change_instrument_id_instrument FOREIGN KEY(instrument_id) REFERENCES instrument (id)
);

CREATE INDEX ix_source_change_instrument_id ON source_change (instrument_id);

CREATE TABLE standard (
	id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	title VARCHAR NOT NULL,
	body_id INTEGER, checker_id INTEGER CONSTRAINT fk_standard_checker_id_user REFERENCES "user" (id), review_on DATE, review_assigned_for DATE,
	CONSTRAINT pk_standard PRIMARY KEY (id),
	CONSTRAINT fk_standard_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT uq_standard_code UNIQUE (code)
);

CREATE TABLE standard_reviewer (
	standard_id INTEGER NOT NULL,
	department_id INTEGER NOT NULL,
	CONSTRAINT pk_standard_reviewer PRIMARY KEY (standard_id, department_id),
	CONSTRAINT fk_standard_reviewer_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT fk_standard_reviewer_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id)
);

CREATE TABLE standard_edition (
	id INTEGER NOT NULL,
	standard_id INTEGER NOT NULL,
	label VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	motion_id INTEGER,
	from_on DATE,
	months INTEGER,
	adopted_on DATE,
	adopted_by VARCHAR NOT NULL,
	made_at DATETIME NOT NULL,
	made_by VARCHAR NOT NULL, asks_by_words BOOLEAN DEFAULT 0 NOT NULL, keeps_answers BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_standard_edition PRIMARY KEY (id),
	CONSTRAINT fk_standard_edition_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT fk_standard_edition_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id),
	CONSTRAINT uq_standard_edition_motion_id UNIQUE (motion_id),
	CONSTRAINT uq_standard_edition_standard_id_label UNIQUE (standard_id, label)
);

CREATE TABLE standard_answer (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	standard_id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	words_hash VARCHAR NOT NULL,
	choice VARCHAR(32) NOT NULL,
	until DATE,
	reason VARCHAR NOT NULL,
	given_at DATETIME NOT NULL,
	given_by VARCHAR NOT NULL, verdict VARCHAR(32), checked_at DATETIME, checked_by VARCHAR DEFAULT '' NOT NULL, check_note VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_standard_answer PRIMARY KEY (id),
	CONSTRAINT fk_standard_answer_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_standard_answer_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id)
);

CREATE TABLE evidence (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	licence_id INTEGER,
	partner_id INTEGER,
	confirmed_at DATETIME,
	covers_from DATE NOT NULL,
	covers_to DATE,
	ended_at DATETIME,
	ended_by VARCHAR NOT NULL,
	added_at DATETIME NOT NULL,
	added_by VARCHAR NOT NULL, verdict VARCHAR(32), checked_at DATETIME, checked_by VARCHAR DEFAULT '' NOT NULL, check_note VARCHAR DEFAULT '' NOT NULL, lapse_told_to INTEGER CONSTRAINT fk_evidence_lapse_told_to_member REFERENCES "member" (id), original_id INTEGER CONSTRAINT fk_evidence_original_id_evidence REFERENCES evidence (id), member_ends_on DATE, partner_ends_on DATE,
	CONSTRAINT pk_evidence PRIMARY KEY (id),
	CONSTRAINT fk_evidence_licence_id_licence FOREIGN KEY(licence_id) REFERENCES licence (id),
	CONSTRAINT fk_evidence_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_evidence_partner_id_member FOREIGN KEY(partner_id) REFERENCES member (id)
);

CREATE INDEX ix_evidence_member_id ON evidence (member_id);

CREATE INDEX ix_evidence_partner_id ON evidence (partner_id);

CREATE TABLE evidence_clause (
	evidence_id INTEGER NOT NULL,
	standard_id INTEGER NOT NULL,
	code VARCHAR NOT NULL, edition_id INTEGER CONSTRAINT fk_evidence_clause_edition_id_standard_edition REFERENCES "standard_edition" (id),
	CONSTRAINT pk_evidence_clause PRIMARY KEY (evidence_id, standard_id, code),
	CONSTRAINT fk_evidence_clause_evidence_id_evidence FOREIGN KEY(evidence_id) REFERENCES evidence (id),
	CONSTRAINT fk_evidence_clause_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id)
);

CREATE TABLE standard_waiting (
	member_id INTEGER NOT NULL,
	standard_id INTEGER NOT NULL,
	due_on DATE NOT NULL,
	clauses INTEGER NOT NULL,
	CONSTRAINT pk_standard_waiting PRIMARY KEY (member_id, standard_id),
	CONSTRAINT fk_standard_waiting_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_standard_waiting_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id)
);

CREATE TABLE budget (
	motion_id INTEGER NOT NULL,
	year INTEGER NOT NULL, income_checked BOOLEAN,
	CONSTRAINT pk_budget PRIMARY KEY (motion_id),
	CONSTRAINT fk_budget_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id)
);

CREATE TABLE budget_limit (
	id INTEGER NOT NULL,
	department_id INTEGER,
	cost VARCHAR NOT NULL,
	on_total BOOLEAN NOT NULL,
	share VARCHAR NOT NULL,
	ceiling_minor BIGINT,
	document VARCHAR NOT NULL,
	from_year INTEGER NOT NULL, proofs VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_budget_limit PRIMARY KEY (id),
	CONSTRAINT fk_budget_limit_department_id_department FOREIGN KEY(department_id) REFERENCES department (id)
);

CREATE TABLE budget_order (
	id INTEGER NOT NULL,
	year INTEGER NOT NULL,
	line VARCHAR NOT NULL,
	what VARCHAR NOT NULL,
	supplier VARCHAR NOT NULL,
	minor BIGINT NOT NULL,
	ordered_on DATE NOT NULL,
	ordered_by VARCHAR NOT NULL,
	ended_on DATE,
	CONSTRAINT pk_budget_order PRIMARY KEY (id),
	CONSTRAINT ck_budget_order_ck_budget_order_positive CHECK (minor > 0)
);

CREATE INDEX ix_budget_order_line ON budget_order (year, line);

CREATE TABLE budget_booking (
	leg_id INTEGER NOT NULL,
	year INTEGER NOT NULL,
	line VARCHAR NOT NULL,
	order_id INTEGER,
	supplier VARCHAR NOT NULL,
	invoice VARCHAR NOT NULL,
	held VARCHAR NOT NULL,
	CONSTRAINT pk_budget_booking PRIMARY KEY (leg_id),
	CONSTRAINT fk_budget_booking_leg_id_leg FOREIGN KEY(leg_id) REFERENCES leg (id),
	CONSTRAINT fk_budget_booking_order_id_budget_order FOREIGN KEY(order_id) REFERENCES budget_order (id)
);

CREATE INDEX ix_budget_booking_line ON budget_booking (year, line);

CREATE INDEX ix_budget_booking_order_id ON budget_booking (order_id);

CREATE TABLE held_notice (
	leg_id INTEGER NOT NULL,
	department_id INTEGER NOT NULL,
	noted_by VARCHAR NOT NULL,
	CONSTRAINT pk_held_notice PRIMARY KEY (leg_id, department_id),
	CONSTRAINT fk_held_notice_leg_id_budget_booking FOREIGN KEY(leg_id) REFERENCES budget_booking (leg_id)
);

CREATE TABLE use_statement (
	id INTEGER NOT NULL,
	department_id INTEGER NOT NULL,
	to_on DATE NOT NULL,
	content VARCHAR NOT NULL,
	sent_at DATETIME NOT NULL,
	sent_by VARCHAR NOT NULL, cost_wordings VARCHAR,
	CONSTRAINT pk_use_statement PRIMARY KEY (id),
	CONSTRAINT fk_use_statement_department_id_department FOREIGN KEY(department_id) REFERENCES department (id)
);

CREATE INDEX ix_use_statement_department_id ON use_statement (department_id);

CREATE TABLE use_statement_booking (
	department_id INTEGER NOT NULL,
	leg_id INTEGER NOT NULL,
	statement_id INTEGER NOT NULL,
	minor BIGINT NOT NULL,
	CONSTRAINT pk_use_statement_booking PRIMARY KEY (department_id, leg_id),
	CONSTRAINT fk_use_statement_booking_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT fk_use_statement_booking_leg_id_budget_booking FOREIGN KEY(leg_id) REFERENCES budget_booking (leg_id),
	CONSTRAINT fk_use_statement_booking_statement_id_use_statement FOREIGN KEY(statement_id) REFERENCES use_statement (id)
);

CREATE INDEX ix_use_statement_booking_statement_id ON use_statement_booking (statement_id);

CREATE TABLE goal (
	task_id INTEGER NOT NULL,
	measure VARCHAR NOT NULL,
	judge_member_id INTEGER,
	judge_body_id INTEGER,
	judge_department_id INTEGER,
	met BOOLEAN,
	finding VARCHAR NOT NULL,
	judged_at DATETIME,
	judged_by VARCHAR NOT NULL,
	closed_at DATETIME,
	closed_by VARCHAR NOT NULL,
	closed_why VARCHAR NOT NULL, target VARCHAR DEFAULT '' NOT NULL, budget_line VARCHAR DEFAULT '' NOT NULL, measurement VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_goal PRIMARY KEY (task_id),
	CONSTRAINT fk_goal_judge_body_id_body FOREIGN KEY(judge_body_id) REFERENCES body (id),
	CONSTRAINT fk_goal_judge_department_id_department FOREIGN KEY(judge_department_id) REFERENCES department (id),
	CONSTRAINT fk_goal_judge_member_id_member FOREIGN KEY(judge_member_id) REFERENCES member (id),
	CONSTRAINT fk_goal_task_id_task FOREIGN KEY(task_id) REFERENCES task (id)
);

CREATE TABLE cluster_logo (
	id INTEGER NOT NULL,
	png BLOB NOT NULL, sha256 VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_cluster_logo PRIMARY KEY (id),
	CONSTRAINT ck_cluster_logo_one_row CHECK (id = 1)
);

CREATE TABLE mail_opt_out (
	user_id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	CONSTRAINT pk_mail_opt_out PRIMARY KEY (user_id, kind),
	CONSTRAINT fk_mail_opt_out_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE TABLE figure (
	"on" DATE NOT NULL,
	name VARCHAR NOT NULL,
	part BIGINT NOT NULL,
	whole BIGINT NOT NULL,
	CONSTRAINT pk_figure PRIMARY KEY ("on", name)
);

CREATE TABLE figure_threshold (
	name VARCHAR NOT NULL,
	least BIGINT NOT NULL,
	CONSTRAINT pk_figure_threshold PRIMARY KEY (name)
);

CREATE TABLE line_action (
	code VARCHAR NOT NULL,
	action VARCHAR(32) NOT NULL,
	CONSTRAINT pk_line_action PRIMARY KEY (code)
);

CREATE TABLE engagement (
	member_id INTEGER NOT NULL,
	"on" DATE NOT NULL,
	voted INTEGER NOT NULL,
	could_vote INTEGER NOT NULL,
	came INTEGER NOT NULL,
	invited INTEGER NOT NULL,
	paid INTEGER NOT NULL,
	asked INTEGER NOT NULL,
	did INTEGER NOT NULL,
	given INTEGER NOT NULL,
	points INTEGER,
	"before" INTEGER,
	falling BOOLEAN NOT NULL,
	talked_on DATE,
	CONSTRAINT pk_engagement PRIMARY KEY (member_id),
	CONSTRAINT fk_engagement_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE audit_key (
	name VARCHAR NOT NULL,
	digest VARCHAR NOT NULL,
	CONSTRAINT pk_audit_key PRIMARY KEY (name)
);

CREATE TABLE server_event (
	id INTEGER NOT NULL,
	event VARCHAR(32) NOT NULL,
	at DATETIME NOT NULL,
	reason VARCHAR NOT NULL,
	CONSTRAINT pk_server_event PRIMARY KEY (id),
	CONSTRAINT uq_server_event_event UNIQUE (event)
);

CREATE TABLE "conflict" (
	vote_id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	ground VARCHAR NOT NULL,
	CONSTRAINT pk_conflict PRIMARY KEY (vote_id, member_id),
	CONSTRAINT fk_conflict_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT fk_conflict_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE "ballot" (
	elector_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	block INTEGER NOT NULL,
	choice VARCHAR(32) NOT NULL,
	cast_at DATETIME NOT NULL,
	user_id INTEGER,
	salt VARCHAR NOT NULL,
	receipt VARCHAR NOT NULL,
	rank INTEGER DEFAULT '0' NOT NULL,
	proxy_id INTEGER,
	CONSTRAINT pk_ballot PRIMARY KEY (elector_id),
	CONSTRAINT uq_ballot_vote_id_user_id UNIQUE (vote_id, user_id),
	CONSTRAINT fk_ballot_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT fk_ballot_elector_id_elector FOREIGN KEY(elector_id) REFERENCES elector (id),
	CONSTRAINT fk_ballot_proxy_id_proxy FOREIGN KEY(proxy_id) REFERENCES proxy (id)
);

CREATE INDEX ix_ballot_tally ON ballot (vote_id, block, choice);

CREATE TABLE "option_ballot" (
	elector_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	block INTEGER NOT NULL,
	content VARCHAR NOT NULL,
	cast_at DATETIME NOT NULL,
	user_id INTEGER,
	salt VARCHAR NOT NULL,
	receipt VARCHAR NOT NULL,
	rank INTEGER DEFAULT '0' NOT NULL,
	proxy_id INTEGER,
	CONSTRAINT pk_option_ballot PRIMARY KEY (elector_id),
	CONSTRAINT uq_option_ballot_vote_id_user_id UNIQUE (vote_id, user_id),
	CONSTRAINT fk_option_ballot_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT fk_option_ballot_elector_id_elector FOREIGN KEY(elector_id) REFERENCES elector (id),
	CONSTRAINT fk_option_ballot_proxy_id_proxy FOREIGN KEY(proxy_id) REFERENCES proxy (id)
);

CREATE INDEX ix_option_ballot_tally ON option_ballot (vote_id, block);

CREATE TABLE "ballot_receipt" (
	elector_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	block INTEGER NOT NULL,
	user_id INTEGER,
	rank INTEGER NOT NULL,
	cast_at DATETIME NOT NULL,
	commitment VARCHAR NOT NULL,
	proxy_id INTEGER,
	CONSTRAINT pk_ballot_receipt PRIMARY KEY (elector_id),
	CONSTRAINT fk_ballot_receipt_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT uq_ballot_receipt_vote_id_user_id UNIQUE (vote_id, user_id),
	CONSTRAINT fk_ballot_receipt_elector_id_elector FOREIGN KEY(elector_id) REFERENCES elector (id),
	CONSTRAINT fk_ballot_receipt_proxy_id_proxy FOREIGN KEY(proxy_id) REFERENCES proxy (id)
);

CREATE INDEX ix_ballot_receipt_tally ON ballot_receipt (vote_id, block);

CREATE INDEX ix_instalment_plan ON instalment ("plan");

CREATE TABLE "billing" (
	id INTEGER NOT NULL,
	valid_from DATE NOT NULL,
	seller VARCHAR NOT NULL,
	address VARCHAR NOT NULL,
	country VARCHAR NOT NULL,
	registration VARCHAR NOT NULL,
	vat_id VARCHAR NOT NULL,
	tax_category VARCHAR NOT NULL,
	exemption VARCHAR NOT NULL,
	iban VARCHAR NOT NULL,
	bic VARCHAR NOT NULL,
	creditor_id VARCHAR NOT NULL,
	terms VARCHAR NOT NULL,
	recorded_at DATETIME NOT NULL,
	tax_rate INTEGER DEFAULT '0' NOT NULL,
	tax_name VARCHAR DEFAULT '' NOT NULL,
	account VARCHAR DEFAULT '' NOT NULL,
	payment_link VARCHAR DEFAULT '' NOT NULL, issues VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_billing PRIMARY KEY (id),
	CONSTRAINT uq_billing_valid_from UNIQUE (valid_from),
	CONSTRAINT ck_billing_tax_category CHECK (tax_category IN ('O', 'E', 'S'))
);

CREATE TABLE account_movement (
	id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	kind VARCHAR(32) NOT NULL,
	"on" DATE NOT NULL,
	amount_minor BIGINT NOT NULL,
	text VARCHAR NOT NULL,
	last_on DATE,
	invoice_id INTEGER,
	successor_id INTEGER,
	relief_id INTEGER,
	entry_id INTEGER,
	reverses_id INTEGER,
	CONSTRAINT pk_account_movement PRIMARY KEY (id),
	CONSTRAINT uq_account_movement_reverses_id UNIQUE (reverses_id),
	CONSTRAINT fk_account_movement_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_account_movement_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id),
	CONSTRAINT fk_account_movement_successor_id_member FOREIGN KEY(successor_id) REFERENCES member (id),
	CONSTRAINT fk_account_movement_relief_id_relief FOREIGN KEY(relief_id) REFERENCES relief (id),
	CONSTRAINT fk_account_movement_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_account_movement_reverses_id_account_movement FOREIGN KEY(reverses_id) REFERENCES account_movement (id)
);

CREATE INDEX ix_account_movement_member_id ON account_movement (member_id);

CREATE INDEX ix_account_movement_invoice_id ON account_movement (invoice_id);

CREATE TABLE open_item (
	member_id INTEGER NOT NULL,
	first_on DATE NOT NULL,
	until_on DATE NOT NULL,
	instalment_id INTEGER NOT NULL,
	invoice_id INTEGER NOT NULL,
	due_on DATE NOT NULL,
	open_minor BIGINT NOT NULL,
	asked_minor BIGINT NOT NULL,
	to_pay_minor BIGINT NOT NULL,
	deferred_until DATE,
	collect_on DATE,
	held BOOLEAN NOT NULL,
	CONSTRAINT pk_open_item PRIMARY KEY (member_id, first_on, instalment_id),
	CONSTRAINT fk_open_item_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_open_item_instalment_id_instalment FOREIGN KEY(instalment_id) REFERENCES instalment (id),
	CONSTRAINT fk_open_item_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE INDEX ix_open_item_due ON open_item (due_on, invoice_id, until_on, first_on, open_minor, asked_minor, to_pay_minor);

CREATE INDEX ix_open_item_invoice ON open_item (invoice_id, until_on);

CREATE INDEX ix_open_item_instalment ON open_item (instalment_id);

CREATE TABLE member_credit (
	member_id INTEGER NOT NULL,
	first_on DATE NOT NULL,
	until_on DATE NOT NULL,
	minor BIGINT NOT NULL,
	CONSTRAINT pk_member_credit PRIMARY KEY (member_id, first_on),
	CONSTRAINT fk_member_credit_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_standard_answer_member ON standard_answer (member_id, standard_id, words_hash);

CREATE INDEX ix_standard_answer_question ON standard_answer (choice, standard_id, member_id, words_hash);

CREATE TABLE item_vote (
	id INTEGER NOT NULL,
	item_id INTEGER NOT NULL,
	vote_id INTEGER NOT NULL,
	position INTEGER NOT NULL,
	moved BOOLEAN NOT NULL,
	CONSTRAINT pk_item_vote PRIMARY KEY (id),
	CONSTRAINT fk_item_vote_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id),
	CONSTRAINT fk_item_vote_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE INDEX ix_item_vote_item_id ON item_vote (item_id);

CREATE INDEX ix_item_vote_vote_id ON item_vote (vote_id);

CREATE TABLE demand (
	proposal_id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	"by" VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	CONSTRAINT pk_demand PRIMARY KEY (proposal_id, member_id),
	CONSTRAINT fk_demand_proposal_id_item_proposal FOREIGN KEY(proposal_id) REFERENCES item_proposal (id),
	CONSTRAINT fk_demand_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE witness (
	id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	address VARCHAR NOT NULL,
	"key" VARCHAR NOT NULL,
	fault VARCHAR(32),
	not_before DATETIME NOT NULL,
	CONSTRAINT pk_witness PRIMARY KEY (id),
	CONSTRAINT uq_witness_key UNIQUE ("key")
);

CREATE TABLE cosignature (
	"key" VARCHAR NOT NULL,
	note VARCHAR NOT NULL,
	line VARCHAR NOT NULL,
	size INTEGER NOT NULL,
	signed_at DATETIME NOT NULL,
	CONSTRAINT pk_cosignature PRIMARY KEY ("key", size)
);

CREATE TABLE untold_result (
	decision_id INTEGER NOT NULL,
	CONSTRAINT pk_untold_result PRIMARY KEY (decision_id),
	CONSTRAINT fk_untold_result_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id)
);

CREATE TABLE provider (
	id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	issuer VARCHAR NOT NULL,
	client_id VARCHAR NOT NULL,
	client_secret VARCHAR NOT NULL,
	CONSTRAINT pk_provider PRIMARY KEY (id),
	CONSTRAINT uq_provider_issuer UNIQUE (issuer)
);

CREATE TABLE provider_account (
	user_id INTEGER NOT NULL,
	provider_id INTEGER NOT NULL,
	issuer VARCHAR NOT NULL,
	subject VARCHAR NOT NULL,
	CONSTRAINT pk_provider_account PRIMARY KEY (user_id, provider_id),
	CONSTRAINT uq_provider_account_issuer_subject UNIQUE (issuer, subject),
	CONSTRAINT fk_provider_account_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT fk_provider_account_provider_id_provider FOREIGN KEY(provider_id) REFERENCES provider (id)
);

CREATE INDEX ix_attendance_member ON attendance (member_id, meeting_id);

CREATE INDEX ix_attendance_seat ON attendance (seat_id, meeting_id);

CREATE TABLE conduct_rules (
	id INTEGER NOT NULL,
	complain_months INTEGER NOT NULL,
	admit_days INTEGER NOT NULL,
	talks_days INTEGER NOT NULL,
	patient_days INTEGER NOT NULL,
	answer_days INTEGER NOT NULL,
	panel_days INTEGER NOT NULL,
	appeal_days INTEGER NOT NULL,
	hearing_days INTEGER NOT NULL,
	report_days INTEGER NOT NULL,
	preview_days INTEGER NOT NULL,
	highest_rung INTEGER NOT NULL,
	CONSTRAINT pk_conduct_rules PRIMARY KEY (id),
	CONSTRAINT ck_conduct_rules_one_row CHECK (id = 1)
);

CREATE TABLE conduct_case (
	id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	salt VARCHAR NOT NULL,
	source VARCHAR(32) NOT NULL,
	member_id INTEGER NOT NULL,
	complainant_id INTEGER,
	status_change_id INTEGER,
	restriction_id INTEGER,
	token VARCHAR,
	name VARCHAR NOT NULL,
	email VARCHAR NOT NULL,
	locale VARCHAR NOT NULL,
	name_shown BOOLEAN NOT NULL,
	tried BOOLEAN NOT NULL,
	happened_on DATE NOT NULL,
	received_on DATE NOT NULL,
	told BOOLEAN NOT NULL,
	standard_id INTEGER,
	clause VARCHAR NOT NULL,
	edition VARCHAR NOT NULL,
	words VARCHAR NOT NULL,
	question VARCHAR NOT NULL,
	promise VARCHAR(32),
	few_bound BOOLEAN NOT NULL,
	state VARCHAR(32) NOT NULL,
	round INTEGER NOT NULL,
	due_on DATE,
	appeal_by DATE,
	paused_on DATE,
	member_says VARCHAR(32),
	complainant_says VARCHAR(32),
	answered BOOLEAN NOT NULL,
	proved BOOLEAN NOT NULL,
	rung INTEGER,
	final_on DATE,
	outcome VARCHAR(32),
	closed_on DATE,
	report VARCHAR(32) NOT NULL,
	report_text VARCHAR NOT NULL,
	preview_by DATE,
	published_on DATE,
	exclusion VARCHAR(32) NOT NULL,
	vote_id INTEGER,
	erased_on DATE,
	waits_for VARCHAR NOT NULL, successor_id INTEGER CONSTRAINT fk_conduct_case_successor_id_member REFERENCES member (id), matter VARCHAR, awaited VARCHAR, silent VARCHAR, cleared VARCHAR, covered VARCHAR, forgotten_on DATE, asked_step VARCHAR(32), asked_by INTEGER, asked_with VARCHAR, publish_by DATE, notice_on DATE, former_rung INTEGER, revised_on DATE, first_rung INTEGER, report_number VARCHAR, withdrawn_as VARCHAR(32), withdrawn_notice_on DATE,
	CONSTRAINT pk_conduct_case PRIMARY KEY (id),
	CONSTRAINT fk_conduct_case_complainant_id_member FOREIGN KEY(complainant_id) REFERENCES member (id),
	CONSTRAINT fk_conduct_case_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_conduct_case_restriction_id_restriction FOREIGN KEY(restriction_id) REFERENCES restriction (id),
	CONSTRAINT fk_conduct_case_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id),
	CONSTRAINT fk_conduct_case_status_change_id_status_change FOREIGN KEY(status_change_id) REFERENCES status_change (id),
	CONSTRAINT fk_conduct_case_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT uq_conduct_case_number UNIQUE (number),
	CONSTRAINT uq_conduct_case_token UNIQUE (token)
);

CREATE INDEX ix_conduct_case_member_id ON conduct_case (member_id);

CREATE INDEX ix_conduct_case_waits_for ON conduct_case (waits_for);

CREATE TABLE conduct_entry (
	id INTEGER NOT NULL,
	case_id INTEGER NOT NULL,
	step VARCHAR(32) NOT NULL,
	side VARCHAR(32),
	circle VARCHAR(32) NOT NULL,
	"on" DATE NOT NULL,
	"by" VARCHAR NOT NULL,
	about VARCHAR NOT NULL,
	day DATE,
	text VARCHAR NOT NULL, held BOOLEAN, for_complainant BOOLEAN, ended_link VARCHAR,
	CONSTRAINT pk_conduct_entry PRIMARY KEY (id),
	CONSTRAINT fk_conduct_entry_case_id_conduct_case FOREIGN KEY(case_id) REFERENCES conduct_case (id)
);

CREATE INDEX ix_conduct_entry_case_id ON conduct_entry (case_id);

CREATE TABLE conduct_file (
	id INTEGER NOT NULL,
	entry_id INTEGER NOT NULL,
	media_type VARCHAR NOT NULL,
	sha256 VARCHAR NOT NULL,
	content BLOB NOT NULL, held_back BOOLEAN,
	CONSTRAINT pk_conduct_file PRIMARY KEY (id),
	CONSTRAINT fk_conduct_file_entry_id_conduct_entry FOREIGN KEY(entry_id) REFERENCES conduct_entry (id)
);

CREATE INDEX ix_conduct_file_entry_id ON conduct_file (entry_id);

CREATE TABLE conduct_sitter (
	id INTEGER NOT NULL,
	case_id INTEGER NOT NULL,
	user_id INTEGER NOT NULL,
	side VARCHAR(32) NOT NULL,
	out BOOLEAN NOT NULL,
	agrees BOOLEAN, stand_in BOOLEAN, of_member BOOLEAN,
	CONSTRAINT pk_conduct_sitter PRIMARY KEY (id),
	CONSTRAINT fk_conduct_sitter_case_id_conduct_case FOREIGN KEY(case_id) REFERENCES conduct_case (id),
	CONSTRAINT fk_conduct_sitter_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE INDEX ix_conduct_sitter_case_id ON conduct_sitter (case_id);

CREATE INDEX ix_conduct_sitter_user_id ON conduct_sitter (user_id);

CREATE TABLE conduct_ruling (
	id INTEGER NOT NULL,
	case_id INTEGER NOT NULL,
	side VARCHAR(32) NOT NULL,
	round INTEGER NOT NULL,
	rung INTEGER NOT NULL,
	reasons VARCHAR NOT NULL,
	remedy VARCHAR NOT NULL,
	remedy_by DATE,
	months INTEGER,
	departure VARCHAR NOT NULL,
	stop VARCHAR NOT NULL,
	claimed BOOLEAN NOT NULL,
	unanswered BOOLEAN NOT NULL,
	signed_by VARCHAR NOT NULL,
	told_on DATE,
	final_on DATE,
	kept_on DATE,
	restriction_id INTEGER, cleared VARCHAR, silent VARCHAR,
	CONSTRAINT pk_conduct_ruling PRIMARY KEY (id),
	CONSTRAINT fk_conduct_ruling_case_id_conduct_case FOREIGN KEY(case_id) REFERENCES conduct_case (id),
	CONSTRAINT fk_conduct_ruling_restriction_id_restriction FOREIGN KEY(restriction_id) REFERENCES restriction (id)
);

CREATE INDEX ix_conduct_ruling_case_id ON conduct_ruling (case_id);

CREATE TABLE publication (
	kind VARCHAR(32) NOT NULL,
	object_id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	CONSTRAINT pk_publication PRIMARY KEY (kind, object_id)
);

CREATE TABLE circular (
	id INTEGER NOT NULL,
	body_id INTEGER NOT NULL,
	subject VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	release_reason VARCHAR NOT NULL,
	sent_at DATETIME NOT NULL,
	sent_by VARCHAR NOT NULL, category_names VARCHAR,
	CONSTRAINT pk_circular PRIMARY KEY (id),
	CONSTRAINT fk_circular_body_id_body FOREIGN KEY(body_id) REFERENCES body (id)
);

CREATE TABLE summary_reader (
	user_id INTEGER NOT NULL,
	CONSTRAINT pk_summary_reader PRIMARY KEY (user_id),
	CONSTRAINT fk_summary_reader_user_id_user FOREIGN KEY(user_id) REFERENCES user (id)
);

CREATE TABLE issued_document (
	id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	subject_id INTEGER NOT NULL,
	wording_sha256 VARCHAR NOT NULL,
	logo_id INTEGER,
	fixed_at DATETIME NOT NULL,
	CONSTRAINT pk_issued_document PRIMARY KEY (id),
	CONSTRAINT fk_issued_document_logo_id_stored_file FOREIGN KEY(logo_id) REFERENCES stored_file (id),
	CONSTRAINT fk_issued_document_wording_sha256_file_content FOREIGN KEY(wording_sha256) REFERENCES file_content (sha256),
	CONSTRAINT uq_issued_document_kind_subject_id UNIQUE (kind, subject_id)
);

CREATE TABLE account_notice (
	id INTEGER NOT NULL,
	cause VARCHAR,
	member_id INTEGER NOT NULL,
	"on" DATE NOT NULL,
	had_vote BOOLEAN NOT NULL,
	words VARCHAR NOT NULL,
	CONSTRAINT pk_account_notice PRIMARY KEY (id),
	CONSTRAINT fk_account_notice_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT uq_account_notice_cause_member_id UNIQUE (cause, member_id)
);

CREATE TABLE recovery (
	movement_id INTEGER NOT NULL,
	payment_id INTEGER NOT NULL,
	write_off_id INTEGER NOT NULL,
	CONSTRAINT pk_recovery PRIMARY KEY (movement_id),
	CONSTRAINT fk_recovery_movement_id_account_movement FOREIGN KEY(movement_id) REFERENCES account_movement (id),
	CONSTRAINT fk_recovery_payment_id_payment FOREIGN KEY(payment_id) REFERENCES payment (id),
	CONSTRAINT fk_recovery_write_off_id_account_movement FOREIGN KEY(write_off_id) REFERENCES account_movement (id)
);

CREATE INDEX ix_recovery_payment_id ON recovery (payment_id);

CREATE INDEX ix_recovery_write_off_id ON recovery (write_off_id);

CREATE TABLE applied_credit (
	invoice_id INTEGER NOT NULL,
	minor BIGINT NOT NULL,
	CONSTRAINT pk_applied_credit PRIMARY KEY (invoice_id),
	CONSTRAINT fk_applied_credit_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE TABLE signed_file (
	id INTEGER NOT NULL,
	document_id INTEGER NOT NULL,
	selection VARCHAR NOT NULL,
	corrections INTEGER NOT NULL,
	file_id INTEGER NOT NULL,
	is_seal BOOLEAN NOT NULL,
	signatures VARCHAR NOT NULL,
	added_at DATETIME NOT NULL,
	added_by VARCHAR NOT NULL,
	withdrawn_at DATETIME,
	CONSTRAINT pk_signed_file PRIMARY KEY (id),
	CONSTRAINT fk_signed_file_document_id_issued_document FOREIGN KEY(document_id) REFERENCES issued_document (id),
	CONSTRAINT fk_signed_file_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id)
);

CREATE INDEX ix_signed_file_document_id ON signed_file (document_id);

CREATE TABLE seal_failure (
	document_id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	reason VARCHAR NOT NULL,
	CONSTRAINT pk_seal_failure PRIMARY KEY (document_id),
	CONSTRAINT fk_seal_failure_document_id_issued_document FOREIGN KEY(document_id) REFERENCES issued_document (id)
);

CREATE TABLE told_vote (
	member_id INTEGER NOT NULL,
	has_vote BOOLEAN NOT NULL,
	announced_on DATE,
	announced_vote BOOLEAN,
	CONSTRAINT pk_told_vote PRIMARY KEY (member_id),
	CONSTRAINT fk_told_vote_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE told_recusal (
	vote_id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	member_id INTEGER,
	seat_id INTEGER,
	ground VARCHAR NOT NULL,
	CONSTRAINT pk_told_recusal PRIMARY KEY (vote_id, code),
	CONSTRAINT fk_told_recusal_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_told_recusal_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id),
	CONSTRAINT fk_told_recusal_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE table_import (
	id INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	file_name VARCHAR NOT NULL,
	file_hash VARCHAR NOT NULL,
	uploaded_at DATETIME NOT NULL,
	mapping VARCHAR NOT NULL,
	content BLOB,
	row_count INTEGER NOT NULL,
	made VARCHAR NOT NULL,
	imported_at DATETIME,
	undone_at DATETIME, answers VARCHAR DEFAULT '{}' NOT NULL,
	CONSTRAINT pk_table_import PRIMARY KEY (id)
);

CREATE INDEX ix_conduct_case_matter ON conduct_case (matter);

CREATE TABLE conduct_clause (
	id INTEGER NOT NULL,
	case_id INTEGER NOT NULL,
	standard_id INTEGER NOT NULL,
	clause VARCHAR NOT NULL,
	edition VARCHAR NOT NULL,
	words VARCHAR NOT NULL,
	question VARCHAR NOT NULL,
	promise VARCHAR(32) NOT NULL,
	few_bound BOOLEAN NOT NULL,
	CONSTRAINT pk_conduct_clause PRIMARY KEY (id),
	CONSTRAINT fk_conduct_clause_case_id_conduct_case FOREIGN KEY(case_id) REFERENCES conduct_case (id),
	CONSTRAINT fk_conduct_clause_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id)
);

CREATE INDEX ix_conduct_clause_case_id ON conduct_clause (case_id);

CREATE INDEX ix_decision_decided_at ON decision (decided_at);

CREATE TABLE "paper_vote" (
	id INTEGER NOT NULL,
	profile_id INTEGER,
	tariff_draft_id INTEGER,
	title VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	source VARCHAR NOT NULL,
	entered_at DATETIME NOT NULL,
	entered_by_id INTEGER NOT NULL,
	entered_by VARCHAR NOT NULL,
	settled_at DATETIME,
	settled_by VARCHAR NOT NULL,
	confirmed BOOLEAN NOT NULL,
	earlier BOOLEAN DEFAULT 0 NOT NULL,
	undo_asked_by_id INTEGER,
	undo_asked_by VARCHAR,
	undone_at DATETIME,
	undone_by VARCHAR, undo_reason VARCHAR,
	CONSTRAINT pk_paper_vote PRIMARY KEY (id),
	CONSTRAINT fk_paper_vote_profile_id_rule_profile FOREIGN KEY(profile_id) REFERENCES rule_profile (id),
	CONSTRAINT fk_paper_vote_tariff_draft_id_tariff_draft FOREIGN KEY(tariff_draft_id) REFERENCES tariff_draft (id),
	CONSTRAINT ck_paper_vote_one_thing CHECK (profile_id IS NULL OR tariff_draft_id IS NULL)
);

CREATE TABLE paper_decision (
	id INTEGER NOT NULL,
	paper_vote_id INTEGER NOT NULL,
	body_id INTEGER NOT NULL,
	decided_on DATE NOT NULL,
	number VARCHAR NOT NULL,
	title VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	outcome VARCHAR NOT NULL,
	confidential BOOLEAN NOT NULL,
	ended_on DATE,
	draft_kind VARCHAR NOT NULL,
	draft_id INTEGER NOT NULL,
	motion_id INTEGER,
	decision_id INTEGER,
	CONSTRAINT pk_paper_decision PRIMARY KEY (id),
	CONSTRAINT fk_paper_decision_paper_vote_id_paper_vote FOREIGN KEY(paper_vote_id) REFERENCES paper_vote (id),
	CONSTRAINT fk_paper_decision_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT fk_paper_decision_motion_id_motion FOREIGN KEY(motion_id) REFERENCES motion (id),
	CONSTRAINT fk_paper_decision_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id)
);

CREATE INDEX ix_paper_decision_decision_id ON paper_decision (decision_id);

CREATE INDEX ix_paper_decision_paper_vote_id ON paper_decision (paper_vote_id);

CREATE TABLE old_minutes (
	id INTEGER NOT NULL,
	body_id INTEGER NOT NULL,
	held_on DATE NOT NULL,
	readers VARCHAR(32) NOT NULL,
	CONSTRAINT pk_old_minutes PRIMARY KEY (id),
	CONSTRAINT fk_old_minutes_body_id_body FOREIGN KEY(body_id) REFERENCES body (id)
);

CREATE INDEX ix_conduct_entry_ended_link ON conduct_entry (ended_link);

CREATE TABLE earlier_billing (
	year INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	CONSTRAINT pk_earlier_billing PRIMARY KEY (year, member_id),
	CONSTRAINT fk_earlier_billing_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE invoice (
	id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	year INTEGER NOT NULL,
	sequence INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	fiscal_year INTEGER NOT NULL,
	kind VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	issued_on DATE NOT NULL,
	amount_minor BIGINT NOT NULL,
	currency VARCHAR NOT NULL,
	computation VARCHAR NOT NULL,
	cancels_id INTEGER,
	entry_id INTEGER NOT NULL, corrects_id INTEGER CONSTRAINT fk_invoice_corrects_id_invoice REFERENCES invoice (id), tax_minor BIGINT DEFAULT '0' NOT NULL, tax_rate INTEGER DEFAULT '0' NOT NULL, text_wording VARCHAR, dated_on DATE, is_notice BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_invoice PRIMARY KEY (id),
	CONSTRAINT fk_invoice_cancels_id_invoice FOREIGN KEY(cancels_id) REFERENCES invoice (id),
	CONSTRAINT fk_invoice_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_invoice_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT uq_invoice_cancels_id UNIQUE (cancels_id),
	
	CONSTRAINT uq_invoice_year_sequence UNIQUE (year, sequence)
);

CREATE TRIGGER invoice_no_delete BEFORE DELETE ON invoice WHEN 1 BEGIN SELECT RAISE(ABORT, 'an invoice is never removed'); END;

CREATE TRIGGER invoice_no_replace BEFORE INSERT ON invoice WHEN EXISTS (SELECT 1 FROM invoice WHERE id = NEW.id OR (number = NEW.number AND sequence > 0 AND NEW.sequence > 0) OR (year = NEW.year AND sequence = NEW.sequence) OR cancels_id = NEW.cancels_id) BEGIN SELECT RAISE(ABORT, 'an invoice is never replaced'); END;

CREATE TRIGGER invoice_no_update BEFORE UPDATE ON invoice WHEN 1 BEGIN SELECT RAISE(ABORT, 'an invoice never changes; cancel it by a credit note'); END;

CREATE INDEX ix_invoice_corrects_id ON invoice (corrects_id);

CREATE INDEX ix_invoice_fiscal_year ON invoice (fiscal_year);

CREATE INDEX ix_invoice_member ON invoice (member_id);

CREATE INDEX ix_invoice_number ON invoice (number);

CREATE UNIQUE INDEX uq_invoice_drawn ON invoice (number) WHERE sequence > 0;

CREATE TABLE contest_office (
	vote_id INTEGER NOT NULL,
	seat_id INTEGER NOT NULL,
	CONSTRAINT pk_contest_office PRIMARY KEY (vote_id),
	CONSTRAINT fk_contest_office_vote_id_contest FOREIGN KEY(vote_id) REFERENCES contest (vote_id),
	CONSTRAINT fk_contest_office_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id)
);

CREATE TABLE seating (
	option_id INTEGER NOT NULL,
	seat_id INTEGER,
	appointment_id INTEGER,
	gave_way VARCHAR NOT NULL,
	CONSTRAINT pk_seating PRIMARY KEY (option_id),
	CONSTRAINT fk_seating_option_id_contest_option FOREIGN KEY(option_id) REFERENCES contest_option (id),
	CONSTRAINT fk_seating_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id),
	CONSTRAINT fk_seating_appointment_id_appointment FOREIGN KEY(appointment_id) REFERENCES appointment (id)
);

CREATE TABLE task_series (
	id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	detail VARCHAR NOT NULL,
	member_id INTEGER,
	body_id INTEGER,
	department_id INTEGER,
	person_id INTEGER,
	given_by INTEGER,
	chair_body_id INTEGER,
	months INTEGER NOT NULL,
	anchor_on DATE NOT NULL,
	anchor_number INTEGER NOT NULL,
	last_number INTEGER NOT NULL,
	stopped_on DATE,
	CONSTRAINT pk_task_series PRIMARY KEY (id),
	CONSTRAINT fk_task_series_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_task_series_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT fk_task_series_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT fk_task_series_person_id_user FOREIGN KEY(person_id) REFERENCES user (id),
	CONSTRAINT fk_task_series_given_by_user FOREIGN KEY(given_by) REFERENCES user (id),
	CONSTRAINT fk_task_series_chair_body_id_body FOREIGN KEY(chair_body_id) REFERENCES body (id)
);

CREATE TABLE roll_call (
	meeting_id INTEGER NOT NULL,
	call INTEGER NOT NULL,
	taken_at DATETIME NOT NULL,
	open_until DATETIME NOT NULL,
	electorate VARCHAR NOT NULL,
	present VARCHAR NOT NULL,
	CONSTRAINT pk_roll_call PRIMARY KEY (meeting_id, call),
	CONSTRAINT fk_roll_call_meeting_id_meeting FOREIGN KEY(meeting_id) REFERENCES meeting (id)
);

CREATE TABLE secrecy_demand (
	vote_id INTEGER NOT NULL,
	voter_key INTEGER NOT NULL,
	organisation VARCHAR NOT NULL,
	CONSTRAINT pk_secrecy_demand PRIMARY KEY (vote_id, voter_key),
	CONSTRAINT fk_secrecy_demand_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id)
);

CREATE TABLE system_task (
	kind VARCHAR(32) NOT NULL,
	asked_at DATETIME NOT NULL,
	step VARCHAR(32) NOT NULL,
	percent INTEGER NOT NULL,
	ended_at DATETIME,
	fault VARCHAR NOT NULL,
	file VARCHAR NOT NULL,
	public_key VARCHAR NOT NULL,
	sha256 VARCHAR NOT NULL,
	CONSTRAINT pk_system_task PRIMARY KEY (kind)
);

CREATE TABLE last_check (
	id INTEGER NOT NULL,
	at DATETIME NOT NULL,
	log_holds BOOLEAN NOT NULL,
	faults VARCHAR NOT NULL,
	CONSTRAINT pk_last_check PRIMARY KEY (id)
);

CREATE TABLE patient_round (
	year INTEGER NOT NULL,
	patient_categories VARCHAR NOT NULL,
	night_categories VARCHAR NOT NULL,
	markets VARCHAR NOT NULL,
	closes_on DATE NOT NULL,
	opened_at DATETIME NOT NULL,
	result VARCHAR,
	covered VARCHAR,
	result_at DATETIME,
	CONSTRAINT pk_patient_round PRIMARY KEY (year)
);

CREATE TABLE patient_answer (
	year INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	figures VARCHAR NOT NULL,
	salt VARCHAR NOT NULL,
	fingerprint VARCHAR NOT NULL,
	answered_at DATETIME NOT NULL,
	CONSTRAINT pk_patient_answer PRIMARY KEY (year, member_id),
	CONSTRAINT fk_patient_answer_year_patient_round FOREIGN KEY(year) REFERENCES patient_round (year),
	CONSTRAINT fk_patient_answer_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE patient_note (
	id INTEGER NOT NULL,
	year INTEGER NOT NULL,
	text VARCHAR NOT NULL,
	written_on DATE NOT NULL, strikes BOOLEAN DEFAULT 0 NOT NULL, undone_on DATE,
	CONSTRAINT pk_patient_note PRIMARY KEY (id),
	CONSTRAINT fk_patient_note_year_patient_round FOREIGN KEY(year) REFERENCES patient_round (year)
);

CREATE INDEX ix_attendance_user ON attendance (user_id, meeting_id);

CREATE INDEX ix_member_left_on ON member (left_on);

CREATE INDEX ix_mail_paused ON mail (sent_at, paused_by) WHERE paused_by IS NOT NULL;

CREATE TABLE term_request (
	appointment_id INTEGER NOT NULL,
	term_was VARCHAR NOT NULL,
	first_day DATE NOT NULL,
	last_day DATE,
	reason VARCHAR NOT NULL,
	asked_by_id INTEGER NOT NULL,
	CONSTRAINT pk_term_request PRIMARY KEY (appointment_id),
	CONSTRAINT fk_term_request_appointment_id_appointment FOREIGN KEY(appointment_id) REFERENCES appointment (id),
	CONSTRAINT fk_term_request_asked_by_id_user FOREIGN KEY(asked_by_id) REFERENCES user (id)
);

CREATE TABLE deleted_key (
	table_name VARCHAR NOT NULL,
	highest INTEGER NOT NULL,
	CONSTRAINT pk_deleted_key PRIMARY KEY (table_name)
);

CREATE TABLE item_decision (
	id INTEGER NOT NULL,
	item_id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	text VARCHAR NOT NULL,
	mover VARCHAR NOT NULL,
	stated VARCHAR NOT NULL,
	inquorate BOOLEAN NOT NULL,
	profile_id INTEGER NOT NULL,
	vote_id INTEGER,
	writers VARCHAR NOT NULL,
	written_by_id INTEGER NOT NULL,
	written_by VARCHAR NOT NULL,
	written_at DATETIME NOT NULL,
	decision_id INTEGER,
	asked VARCHAR NOT NULL,
	attended VARCHAR NOT NULL, source VARCHAR, paragraphs VARCHAR DEFAULT '' NOT NULL, replaces_number VARCHAR, seats_unchecked BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_item_decision PRIMARY KEY (id),
	CONSTRAINT fk_item_decision_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id),
	CONSTRAINT fk_item_decision_profile_id_rule_profile FOREIGN KEY(profile_id) REFERENCES rule_profile (id),
	CONSTRAINT uq_item_decision_vote_id UNIQUE (vote_id),
	CONSTRAINT fk_item_decision_vote_id_vote FOREIGN KEY(vote_id) REFERENCES vote (id),
	CONSTRAINT fk_item_decision_decision_id_decision FOREIGN KEY(decision_id) REFERENCES decision (id)
);

CREATE INDEX ix_item_decision_item_id ON item_decision (item_id);

CREATE INDEX ix_item_decision_decision_id ON item_decision (decision_id);

CREATE TABLE minutes_upload (
	meeting_id INTEGER NOT NULL,
	text VARCHAR NOT NULL,
	asides VARCHAR NOT NULL,
	file_name VARCHAR NOT NULL,
	content BLOB,
	CONSTRAINT pk_minutes_upload PRIMARY KEY (meeting_id),
	CONSTRAINT fk_minutes_upload_meeting_id_meeting FOREIGN KEY(meeting_id) REFERENCES meeting (id)
);

CREATE TABLE clearing (
	id INTEGER NOT NULL,
	booking_id INTEGER NOT NULL,
	entry_id INTEGER NOT NULL,
	account_code VARCHAR NOT NULL,
	amount_minor BIGINT NOT NULL,
	CONSTRAINT pk_clearing PRIMARY KEY (id),
	CONSTRAINT fk_clearing_booking_id_line_booking FOREIGN KEY(booking_id) REFERENCES line_booking (id),
	CONSTRAINT fk_clearing_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_clearing_account_code_account FOREIGN KEY(account_code) REFERENCES account (code)
);

CREATE INDEX ix_clearing_booking_id ON clearing (booking_id);

CREATE INDEX ix_clearing_entry_id ON clearing (entry_id);

CREATE TABLE entry_correction (
	entry_id INTEGER NOT NULL,
	reversal_id INTEGER NOT NULL,
	replacement_id INTEGER,
	CONSTRAINT pk_entry_correction PRIMARY KEY (entry_id),
	CONSTRAINT fk_entry_correction_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT uq_entry_correction_reversal_id UNIQUE (reversal_id),
	CONSTRAINT fk_entry_correction_reversal_id_entry FOREIGN KEY(reversal_id) REFERENCES entry (id),
	CONSTRAINT fk_entry_correction_replacement_id_entry FOREIGN KEY(replacement_id) REFERENCES entry (id)
);

CREATE INDEX ix_entry_correction_replacement_id ON entry_correction (replacement_id);

CREATE TABLE entry_scan (
	id INTEGER NOT NULL,
	entry_id INTEGER NOT NULL,
	file_id INTEGER NOT NULL,
	CONSTRAINT pk_entry_scan PRIMARY KEY (id),
	CONSTRAINT fk_entry_scan_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_entry_scan_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id)
);

CREATE INDEX ix_entry_scan_entry_id ON entry_scan (entry_id);

CREATE TABLE earlier_books (
	last_entry_id INTEGER NOT NULL,
	last_booked_at DATETIME,
	closed_through DATE,
	is_linked BOOLEAN NOT NULL,
	CONSTRAINT pk_earlier_books PRIMARY KEY (last_entry_id)
);

CREATE TABLE standard_gap (
	member_id INTEGER NOT NULL,
	standard_id INTEGER NOT NULL,
	code VARCHAR NOT NULL,
	since DATE NOT NULL,
	CONSTRAINT pk_standard_gap PRIMARY KEY (member_id, standard_id, code),
	CONSTRAINT fk_standard_gap_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_standard_gap_standard_id_standard FOREIGN KEY(standard_id) REFERENCES standard (id)
);

CREATE TABLE conduct_report (
	id INTEGER NOT NULL,
	case_id INTEGER NOT NULL,
	round INTEGER NOT NULL,
	measure INTEGER NOT NULL,
	report VARCHAR(32) NOT NULL,
	report_text VARCHAR NOT NULL,
	report_number VARCHAR,
	preview_by DATE,
	published_on DATE,
	publish_by DATE,
	notice_on DATE,
	former_rung INTEGER,
	revised_on DATE,
	withdrawn_as VARCHAR(32),
	withdrawn_notice_on DATE,
	CONSTRAINT pk_conduct_report PRIMARY KEY (id),
	CONSTRAINT fk_conduct_report_case_id_conduct_case FOREIGN KEY(case_id) REFERENCES conduct_case (id)
);

CREATE INDEX ix_conduct_report_case_id ON conduct_report (case_id);

CREATE TABLE circular_member (
	id INTEGER NOT NULL,
	circular_id INTEGER NOT NULL,
	member_id INTEGER NOT NULL,
	CONSTRAINT pk_circular_member PRIMARY KEY (id),
	CONSTRAINT uq_circular_member_member_id_circular_id UNIQUE (member_id, circular_id),
	CONSTRAINT fk_circular_member_circular_id_circular FOREIGN KEY(circular_id) REFERENCES circular (id),
	CONSTRAINT fk_circular_member_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE TABLE seat_version (
	id INTEGER NOT NULL,
	seat_id INTEGER NOT NULL,
	begins_at DATETIME,
	kind VARCHAR(32) NOT NULL,
	votes BOOLEAN NOT NULL,
	abolished BOOLEAN NOT NULL,
	reason VARCHAR NOT NULL,
	CONSTRAINT pk_seat_version PRIMARY KEY (id),
	CONSTRAINT fk_seat_version_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id)
);

CREATE INDEX ix_seat_version_seat_id ON seat_version (seat_id);

CREATE TABLE seat_request (
	seat_id INTEGER NOT NULL,
	first_day DATE NOT NULL,
	kind VARCHAR(32) NOT NULL,
	votes BOOLEAN NOT NULL,
	abolished BOOLEAN NOT NULL,
	reason VARCHAR NOT NULL,
	asked_by_id INTEGER NOT NULL,
	CONSTRAINT pk_seat_request PRIMARY KEY (seat_id),
	CONSTRAINT fk_seat_request_seat_id_seat FOREIGN KEY(seat_id) REFERENCES seat (id),
	CONSTRAINT fk_seat_request_asked_by_id_user FOREIGN KEY(asked_by_id) REFERENCES user (id)
);

CREATE INDEX ix_attendance_voting_seat ON attendance (voting_seat_id, meeting_id);

CREATE TABLE "task" (
	id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	detail VARCHAR NOT NULL,
	member_id INTEGER,
	due_on DATE,
	state VARCHAR(32) NOT NULL,
	source_kind VARCHAR NOT NULL,
	source_id INTEGER,
	source_label VARCHAR NOT NULL,
	created_at DATETIME NOT NULL,
	given_by INTEGER,
	body_id INTEGER,
	department_id INTEGER,
	asked_until DATE,
	reminded_on DATE,
	person_id INTEGER,
	chair_body_id INTEGER,
	parent_id INTEGER,
	series_id INTEGER,
	circle VARCHAR DEFAULT ('') NOT NULL,
	circle_name VARCHAR DEFAULT ('') NOT NULL,
	number INTEGER,
	outsider VARCHAR DEFAULT '' NOT NULL,
	unannounced BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_task PRIMARY KEY (id),
	CONSTRAINT fk_task_body_id_body FOREIGN KEY(body_id) REFERENCES body (id),
	CONSTRAINT fk_task_chair_body_id_body FOREIGN KEY(chair_body_id) REFERENCES body (id),
	CONSTRAINT fk_task_department_id_department FOREIGN KEY(department_id) REFERENCES department (id),
	CONSTRAINT fk_task_member_id_member FOREIGN KEY(member_id) REFERENCES member (id),
	CONSTRAINT fk_task_person_id_user FOREIGN KEY(person_id) REFERENCES user (id),
	CONSTRAINT fk_task_parent_id_task FOREIGN KEY(parent_id) REFERENCES task (id),
	CONSTRAINT fk_task_given_by_user FOREIGN KEY(given_by) REFERENCES user (id),
	CONSTRAINT fk_task_series_id_task_series FOREIGN KEY(series_id) REFERENCES task_series (id)
);

CREATE UNIQUE INDEX ix_task_occurrence ON task (series_id, number);

CREATE INDEX ix_task_parent_id ON task (parent_id);

CREATE INDEX ix_task_source ON task (source_kind, source_id);

CREATE INDEX ix_task_due_on ON task (due_on);

CREATE INDEX ix_task_member ON task (member_id, state);

CREATE TABLE "action_item" (
	id INTEGER NOT NULL,
	item_id INTEGER NOT NULL,
	task_id INTEGER NOT NULL,
	title VARCHAR NOT NULL,
	owner VARCHAR NOT NULL,
	due_on DATE,
	source VARCHAR, paragraphs VARCHAR DEFAULT '' NOT NULL,
	CONSTRAINT pk_action_item PRIMARY KEY (id),
	CONSTRAINT fk_action_item_task_id_task FOREIGN KEY(task_id) REFERENCES task (id),
	CONSTRAINT fk_action_item_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id),
	CONSTRAINT uq_action_item_task_id UNIQUE (task_id)
);

CREATE INDEX ix_action_item_item_id ON action_item (item_id);

CREATE TABLE item_conflict (
	id INTEGER NOT NULL,
	item_id INTEGER NOT NULL,
	user_id INTEGER,
	member_id INTEGER,
	name VARCHAR NOT NULL,
	ground VARCHAR NOT NULL,
	at DATETIME NOT NULL,
	objection VARCHAR NOT NULL,
	lifted BOOLEAN,
	ruling VARCHAR NOT NULL,
	CONSTRAINT pk_item_conflict PRIMARY KEY (id),
	CONSTRAINT fk_item_conflict_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id),
	CONSTRAINT fk_item_conflict_user_id_user FOREIGN KEY(user_id) REFERENCES user (id),
	CONSTRAINT fk_item_conflict_member_id_member FOREIGN KEY(member_id) REFERENCES member (id)
);

CREATE INDEX ix_item_conflict_item_id ON item_conflict (item_id);

CREATE TABLE minutes_document (
	id INTEGER NOT NULL,
	meeting_id INTEGER NOT NULL,
	item_id INTEGER,
	file_id INTEGER NOT NULL,
	rendering VARCHAR NOT NULL,
	rendering_sha256 VARCHAR NOT NULL,
	uploaded_at DATETIME NOT NULL,
	sent_at DATETIME,
	revision INTEGER,
	touched VARCHAR NOT NULL, in_doubt BOOLEAN DEFAULT 0 NOT NULL,
	CONSTRAINT pk_minutes_document PRIMARY KEY (id),
	CONSTRAINT fk_minutes_document_meeting_id_meeting FOREIGN KEY(meeting_id) REFERENCES meeting (id),
	CONSTRAINT fk_minutes_document_item_id_agenda_item FOREIGN KEY(item_id) REFERENCES agenda_item (id),
	CONSTRAINT fk_minutes_document_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id)
);

CREATE INDEX ix_minutes_document_meeting_id ON minutes_document (meeting_id);

CREATE TABLE minutes_page (
	document_id INTEGER NOT NULL,
	number INTEGER NOT NULL,
	file_id INTEGER NOT NULL,
	CONSTRAINT pk_minutes_page PRIMARY KEY (document_id, number),
	CONSTRAINT fk_minutes_page_document_id_minutes_document FOREIGN KEY(document_id) REFERENCES minutes_document (id),
	CONSTRAINT fk_minutes_page_file_id_stored_file FOREIGN KEY(file_id) REFERENCES stored_file (id)
);

CREATE TABLE minutes_notes (
	meeting_id INTEGER NOT NULL,
	content VARCHAR NOT NULL,
	CONSTRAINT pk_minutes_notes PRIMARY KEY (meeting_id),
	CONSTRAINT fk_minutes_notes_meeting_id_meeting FOREIGN KEY(meeting_id) REFERENCES meeting (id)
);

CREATE TABLE notice_party (
	topic VARCHAR NOT NULL,
	party VARCHAR NOT NULL,
	name VARCHAR NOT NULL,
	owed_since DATETIME NOT NULL,
	CONSTRAINT pk_notice_party PRIMARY KEY (topic, party)
);

CREATE TABLE notice_mail (
	topic VARCHAR NOT NULL,
	party VARCHAR NOT NULL,
	mail_key VARCHAR NOT NULL,
	CONSTRAINT pk_notice_mail PRIMARY KEY (topic, party, mail_key)
);

CREATE TRIGGER vote_frozen_update BEFORE UPDATE ON vote WHEN OLD.opens_at IS NOT NULL AND (NEW.motion_id IS NOT OLD.motion_id OR NEW.profile_id IS NOT OLD.profile_id OR NEW.body_id IS NOT OLD.body_id OR NEW.counting IS NOT OLD.counting OR NEW.record_date IS NOT OLD.record_date OR NEW.opens_at IS NOT OLD.opens_at OR NEW.may_change IS NOT OLD.may_change OR NEW.terms IS NOT OLD.terms OR NEW.rule IS NOT OLD.rule OR NEW.rule_hash IS NOT OLD.rule_hash OR NEW.text IS NOT OLD.text OR NEW.text_hash IS NOT OLD.text_hash OR (OLD.withdrawn_at IS NOT NULL AND NEW.withdrawn_at IS NOT OLD.withdrawn_at) OR (OLD.declared_at IS NOT NULL AND NEW.declared_at IS NOT OLD.declared_at) OR (OLD.declared_at IS NOT NULL AND NEW.closes_at IS NOT OLD.closes_at) OR (OLD.declared_at IS NOT NULL AND NEW.room IS NOT OLD.room) OR NEW.closes_at IS NULL OR (NEW.closes_at < OLD.closes_at AND OLD.room IS NULL AND replace(OLD.terms, '"ends_early"', '') = OLD.terms AND (replace(OLD.terms, '"ends_day_after"', '') = OLD.terms OR OLD.completed_at IS NOT NULL OR NEW.completed_at IS NULL)) OR (OLD.room IS NULL) <> (NEW.room IS NULL) OR (OLD.roll_frozen AND NOT NEW.roll_frozen)) BEGIN SELECT RAISE(ABORT, 'a vote that has opened keeps its rule, text, roll and dates'); END;

CREATE TABLE invoice_replacement (
	invoice_id INTEGER NOT NULL,
	replaced_id INTEGER NOT NULL, credited_minor BIGINT DEFAULT '0' NOT NULL,
	CONSTRAINT pk_invoice_replacement PRIMARY KEY (invoice_id),
	CONSTRAINT fk_invoice_replacement_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id),
	CONSTRAINT uq_invoice_replacement_replaced_id UNIQUE (replaced_id),
	CONSTRAINT fk_invoice_replacement_replaced_id_invoice FOREIGN KEY(replaced_id) REFERENCES invoice (id)
);

CREATE TABLE "tariff" (
	id INTEGER NOT NULL,
	name VARCHAR NOT NULL,
	from_year INTEGER NOT NULL,
	currency VARCHAR NOT NULL,
	adopted_by VARCHAR NOT NULL,
	due_month INTEGER NOT NULL,
	due_day INTEGER NOT NULL,
	start_up_years INTEGER NOT NULL,
	reminder_days VARCHAR NOT NULL,
	suspend_after_days INTEGER NOT NULL,
	exclude_after_days INTEGER NOT NULL,
	category_cap VARCHAR NOT NULL,
	half_after_month INTEGER NOT NULL,
	half_after_day INTEGER NOT NULL,
	joining_fees INTEGER NOT NULL,
	version INTEGER DEFAULT '1' NOT NULL,
	CONSTRAINT pk_tariff PRIMARY KEY (id),
	CONSTRAINT uq_tariff_version UNIQUE (from_year, version)
);

CREATE TABLE tariff_correction (
	id INTEGER NOT NULL,
	draft_id INTEGER NOT NULL,
	adopted_by VARCHAR NOT NULL,
	reason VARCHAR NOT NULL,
	asked_by_id INTEGER NOT NULL,
	asked_by VARCHAR NOT NULL,
	closed_at DATETIME,
	agreed_by VARCHAR NOT NULL,
	CONSTRAINT pk_tariff_correction PRIMARY KEY (id),
	CONSTRAINT fk_tariff_correction_draft_id_tariff_draft FOREIGN KEY(draft_id) REFERENCES tariff_draft (id)
);

CREATE INDEX ix_tariff_correction_draft_id ON tariff_correction (draft_id);

CREATE TABLE kept_invoice (
	invoice_id INTEGER NOT NULL,
	calculated_minor BIGINT NOT NULL,
	due_on DATE NOT NULL,
	CONSTRAINT pk_kept_invoice PRIMARY KEY (invoice_id),
	CONSTRAINT fk_kept_invoice_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE TABLE year_to_correct (
	year INTEGER NOT NULL,
	CONSTRAINT pk_year_to_correct PRIMARY KEY (year)
);

CREATE TABLE named_invoice (
	entry_id INTEGER NOT NULL,
	invoice_id INTEGER NOT NULL,
	CONSTRAINT pk_named_invoice PRIMARY KEY (entry_id),
	CONSTRAINT fk_named_invoice_entry_id_entry FOREIGN KEY(entry_id) REFERENCES entry (id),
	CONSTRAINT fk_named_invoice_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE INDEX ix_named_invoice_invoice_id ON named_invoice (invoice_id);

CREATE TABLE deduction (
	id INTEGER NOT NULL,
	payment_id INTEGER NOT NULL,
	movement_id INTEGER,
	relief_id INTEGER,
	CONSTRAINT pk_deduction PRIMARY KEY (id),
	CONSTRAINT uq_deduction_payment_id UNIQUE (payment_id),
	CONSTRAINT fk_deduction_payment_id_payment FOREIGN KEY(payment_id) REFERENCES payment (id),
	CONSTRAINT fk_deduction_movement_id_account_movement FOREIGN KEY(movement_id) REFERENCES account_movement (id),
	CONSTRAINT fk_deduction_relief_id_relief FOREIGN KEY(relief_id) REFERENCES relief (id)
);

CREATE TABLE small_amount (
	id INTEGER NOT NULL,
	amount_minor BIGINT NOT NULL,
	valid_from DATE,
	draft_id INTEGER,
	asked_by_id INTEGER NOT NULL,
	asked_by VARCHAR NOT NULL,
	refused_on DATE,
	CONSTRAINT pk_small_amount PRIMARY KEY (id),
	CONSTRAINT uq_small_amount_draft_id UNIQUE (draft_id),
	CONSTRAINT fk_small_amount_draft_id_tariff_draft FOREIGN KEY(draft_id) REFERENCES tariff_draft (id)
);

CREATE TABLE quiet_account (
	account_id INTEGER NOT NULL,
	until_on DATE NOT NULL,
	CONSTRAINT pk_quiet_account PRIMARY KEY (account_id),
	CONSTRAINT fk_quiet_account_account_id_bank_account FOREIGN KEY(account_id) REFERENCES bank_account (id)
);

CREATE TABLE accountant_number (
	invoice_id INTEGER NOT NULL,
	number VARCHAR NOT NULL,
	CONSTRAINT pk_accountant_number PRIMARY KEY (invoice_id),
	CONSTRAINT fk_accountant_number_invoice_id_invoice FOREIGN KEY(invoice_id) REFERENCES invoice (id)
);

CREATE TABLE standard_revision (
	edition_id INTEGER NOT NULL,
	text VARCHAR NOT NULL,
	CONSTRAINT pk_standard_revision PRIMARY KEY (edition_id),
	CONSTRAINT fk_standard_revision_edition_id_standard_edition FOREIGN KEY(edition_id) REFERENCES standard_edition (id)
);

CREATE TABLE standard_announcement (
	"key" VARCHAR NOT NULL,
	made_on DATE NOT NULL,
	CONSTRAINT pk_standard_announcement PRIMARY KEY ("key")
);

CREATE TABLE budget_sheet (
	user_id INTEGER NOT NULL,
	address VARCHAR NOT NULL,
	fields VARCHAR NOT NULL,
	CONSTRAINT pk_budget_sheet PRIMARY KEY (user_id, address),
	CONSTRAINT fk_budget_sheet_user_id_user FOREIGN KEY(user_id) REFERENCES user (id) ON DELETE CASCADE
);

CREATE TABLE standard_undo (
	edition_id INTEGER NOT NULL,
	text_before VARCHAR NOT NULL,
	hash_after VARCHAR NOT NULL,
	CONSTRAINT pk_standard_undo PRIMARY KEY (edition_id),
	CONSTRAINT fk_standard_undo_edition_id_standard_edition FOREIGN KEY(edition_id) REFERENCES standard_edition (id)
);

INSERT INTO "alembic_version" VALUES('0151');

INSERT INTO "fund" VALUES('dues','Dues','general',NULL,NULL);
