using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.Sqlite
{
    /// <inheritdoc />
    [DbContext(typeof(SqliteDb))]
    [Migration("20261217211704_FindRunsByQuiz")]
    public partial class FindRunsByQuiz : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "ix_sessions_user_id_quiz_started_at",
                table: "sessions");

            migrationBuilder.CreateIndex(
                name: "ix_sessions_quiz_user_id_started_at",
                table: "sessions",
                columns: new[] { "quiz", "user_id", "started_at" });
        }
    }
}
