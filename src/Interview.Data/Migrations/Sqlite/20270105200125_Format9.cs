using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.Sqlite
{
    /// <inheritdoc />
    public partial class Format9 : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<string>(
                name: "frozen_report",
                table: "mock_sessions",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "frozen_report",
                table: "live_interviews",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "is_email_proven",
                table: "candidates",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "told_group",
                table: "candidates",
                type: "TEXT",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "applied_upgrades",
                columns: table => new
                {
                    step = table.Column<int>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_applied_upgrades", x => x.step);
                });
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "applied_upgrades");

            migrationBuilder.DropColumn(
                name: "frozen_report",
                table: "mock_sessions");

            migrationBuilder.DropColumn(
                name: "frozen_report",
                table: "live_interviews");

            migrationBuilder.DropColumn(
                name: "is_email_proven",
                table: "candidates");

            migrationBuilder.DropColumn(
                name: "told_group",
                table: "candidates");
        }
    }
}
