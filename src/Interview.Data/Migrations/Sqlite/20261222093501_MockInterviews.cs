using System;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.Sqlite
{
    /// <inheritdoc />
    [DbContext(typeof(SqliteDb))]
    [Migration("20261222093501_MockInterviews")]
    public partial class MockInterviews : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateTable(
                name: "mock_sessions",
                columns: table => new
                {
                    id = table.Column<Guid>(type: "TEXT", nullable: false),
                    mock = table.Column<string>(type: "TEXT", nullable: false),
                    level = table.Column<string>(type: "TEXT", nullable: false),
                    minutes = table.Column<int>(type: "INTEGER", nullable: false),
                    candidate_id = table.Column<Guid>(type: "TEXT", nullable: true),
                    interviewer_id = table.Column<Guid>(type: "TEXT", nullable: true),
                    invite_key = table.Column<string>(type: "TEXT", nullable: true),
                    share_key = table.Column<string>(type: "TEXT", nullable: true),
                    scheduled_for = table.Column<long>(type: "INTEGER", nullable: true),
                    created_at = table.Column<long>(type: "INTEGER", nullable: false),
                    last_change = table.Column<int>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_mock_sessions", x => x.id);
                    table.ForeignKey(
                        name: "fk_mock_sessions_users_candidate_id",
                        column: x => x.candidate_id,
                        principalTable: "users",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Restrict);
                    table.ForeignKey(
                        name: "fk_mock_sessions_users_interviewer_id",
                        column: x => x.interviewer_id,
                        principalTable: "users",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Restrict);
                });

            migrationBuilder.CreateTable(
                name: "mock_events",
                columns: table => new
                {
                    session_id = table.Column<Guid>(type: "TEXT", nullable: false),
                    number = table.Column<int>(type: "INTEGER", nullable: false),
                    at = table.Column<long>(type: "INTEGER", nullable: false),
                    by = table.Column<string>(type: "TEXT", nullable: false),
                    kind = table.Column<string>(type: "TEXT", nullable: false),
                    text = table.Column<string>(type: "TEXT", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_mock_events", x => new { x.session_id, x.number });
                    table.ForeignKey(
                        name: "fk_mock_events_mock_sessions_session_id",
                        column: x => x.session_id,
                        principalTable: "mock_sessions",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "mock_papers",
                columns: table => new
                {
                    session_id = table.Column<Guid>(type: "TEXT", nullable: false),
                    paper = table.Column<string>(type: "TEXT", nullable: false),
                    text = table.Column<string>(type: "TEXT", nullable: false),
                    number = table.Column<int>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_mock_papers", x => new { x.session_id, x.paper });
                    table.ForeignKey(
                        name: "fk_mock_papers_mock_sessions_session_id",
                        column: x => x.session_id,
                        principalTable: "mock_sessions",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "ix_mock_sessions_candidate_id_id",
                table: "mock_sessions",
                columns: new[] { "candidate_id", "id" });

            migrationBuilder.CreateIndex(
                name: "ix_mock_sessions_interviewer_id_id",
                table: "mock_sessions",
                columns: new[] { "interviewer_id", "id" });

            migrationBuilder.CreateIndex(
                name: "ix_mock_sessions_invite_key",
                table: "mock_sessions",
                column: "invite_key",
                unique: true);

            migrationBuilder.CreateIndex(
                name: "ix_mock_sessions_share_key",
                table: "mock_sessions",
                column: "share_key",
                unique: true);
        }
    }
}
