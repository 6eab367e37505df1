using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql
{
    /// <inheritdoc />
    [DbContext(typeof(PostgreSqlDb))]
    [Migration("20261217202957_AddPractice")]
    public partial class AddPractice : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql("DROP TRIGGER attempts_append_only ON attempts;");

            migrationBuilder.DropIndex(
                name: "ix_attempts_user_id_at",
                table: "attempts");

            migrationBuilder.AddColumn<string>(
                name: "wishes",
                table: "sessions",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "hints",
                table: "session_items",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<bool>(
                name: "is_shown",
                table: "session_items",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "reason",
                table: "session_items",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "hints",
                table: "attempts",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<bool>(
                name: "moves_schedule",
                table: "attempts",
                type: "boolean",
                nullable: false,
                defaultValue: true);

            migrationBuilder.AddColumn<int>(
                name: "took_ms",
                table: "attempts",
                type: "integer",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "question_ratings",
                columns: table => new
                {
                    question_id = table.Column<string>(type: "text", nullable: false),
                    value = table.Column<double>(type: "double precision", nullable: false),
                    deviation = table.Column<double>(type: "double precision", nullable: false),
                    volatility = table.Column<double>(type: "double precision", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_question_ratings", x => x.question_id);
                });

            migrationBuilder.CreateIndex(
                name: "ix_attempts_past",
                table: "attempts",
                columns: new[] { "user_id", "at", "session_id", "place", "try", "question_id", "score", "certainty", "took_ms", "moves_schedule" });

            migrationBuilder.Sql("""
                CREATE TRIGGER attempts_append_only
                BEFORE UPDATE OF id, session_id, place, question_id, content_hash, seed, try, response, score, certainty, at, hints,
                    took_ms, moves_schedule
                ON attempts FOR EACH ROW EXECUTE FUNCTION refuse_to_change_attempts();
                """);
        }
    }
}
